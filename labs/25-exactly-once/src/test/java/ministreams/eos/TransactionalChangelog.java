package ministreams.eos;

import static brokerfromscratch.testkit.check.Expect.expect;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * A partition of a changelog without a broker, and consumers for it. An entry is a value, or {@link #MARKER}. A value can begin
 * with "aborted" or "open". The consumers know every way to find the end: {@code endOffsets}, {@code seekToEnd} with
 * {@code position}, and {@code currentLag}.
 */
final class TransactionalChangelog {
    static final TopicPartition PARTITION = new TopicPartition("changelog", 2);
    static final String MARKER = "marker";

    private final CommittedChangelogs changelogs = new CommittedChangelogs(new Reader(true), new Reader(false));
    private final List<String> log = new ArrayList<>();
    private int requests;
    private int requestsUntilMarker;

    /**
     * Appends to the changelog, and returns the values of a replay.
     *
     * @param openRequests an open transaction is committed after this number of requests
     */
    List<String> replay(int openRequests, List<String> entries) {
        log.addAll(entries);
        requests = 0;
        requestsUntilMarker = openRequests;
        var values = new ArrayList<String>();
        changelogs.replay(PARTITION, (key, value) -> {
            expect("the key of a change", key).toBe("fishery", "change.accept takes the key first, and then the value.");
            values.add(value);
        });
        return values;
    }

    /** Reads one offset in each poll. */
    private final class Reader extends MockConsumer<String, String> {
        private final boolean readCommitted;

        Reader(boolean readCommitted) {
            super("earliest");
            this.readCommitted = readCommitted;
            updateBeginningOffsets(Map.of(PARTITION, 0L));
        }

        @Override
        public Map<TopicPartition, Long> endOffsets(Collection<TopicPartition> partitions) {
            return Map.of(PARTITION, requestEnd());
        }

        @Override
        public void seekToEnd(Collection<TopicPartition> partitions) {
            seek(PARTITION, requestEnd());
        }

        @Override
        public OptionalLong currentLag(TopicPartition partition) {
            return OptionalLong.of(requestEnd() - position(partition));
        }

        @Override
        public ConsumerRecords<String, String> poll(Duration timeout) {
            var offset = position(PARTITION);
            if (offset >= requestEnd()) {
                return ConsumerRecords.empty();
            }
            seek(PARTITION, offset + 1);
            var entry = log.get((int) offset);
            var record = new ConsumerRecord<>(PARTITION.topic(), PARTITION.partition(), offset, "fishery",
                entry.equals("null") ? null : entry);
            var isSkipped = entry.equals(MARKER) || readCommitted && entry.startsWith("aborted");
            return new ConsumerRecords<>(isSkipped ? Map.of() : Map.of(PARTITION, List.of(record)),
                Map.of(PARTITION, new OffsetAndMetadata(offset + 1)));
        }

        private long requestEnd() {
            expect("requests to the broker", ++requests).toSatisfy(requests < 500 + requestsUntilMarker + 4 * log.size(), "a few",
                "The loop does not end. The last offset is a marker, which no poll returns. Compare the position with the end.");
            if (requests == requestsUntilMarker && log.stream().anyMatch(entry -> entry.startsWith("open"))) {
                log.replaceAll(entry -> entry.replace("open ", ""));
                log.add(MARKER);
            }
            return requests >= requestsUntilMarker || !readCommitted ? log.size()
                : log.stream().takeWhile(entry -> !entry.startsWith("open")).count();
        }
    }

    /** Replays a changelog whose last transaction stays open while hours pass. */
    static final class SlowCommit implements Runnable {
        @Override
        public void run() {
            expect("the changes, if the transaction of 150 commits after several hours",
                new TransactionalChangelog().replay(12, List.of("100", MARKER, "open 150"))).toBe(List.of("100", "150"),
                "Do not give up after some time. The task would continue with an old total, and write it over the right one.");
        }
    }
}
