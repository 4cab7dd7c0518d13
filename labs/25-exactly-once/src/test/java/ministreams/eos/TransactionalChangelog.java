package ministreams.eos;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.check.CheckFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;

/**
 * A changelog without a broker, and consumers for it. An entry is a value, or {@link #MARKER}. A value can begin with "aborted"
 * or "open". The consumers know every way to find the end: {@code endOffsets}, {@code seekToEnd} with {@code position}, and
 * {@code currentLag}. Partition 0 begins at offset 0, and partition 1 beyond an int.
 */
final class TransactionalChangelog {
    static final String MARKER = "marker";

    int offsetsInAPoll = 1;
    boolean openOneAborts;
    boolean hasAskedUncommitted;
    Runnable inSecondPoll = () -> {};
    private final CommittedChangelogs changelogs = new CommittedChangelogs(new Reader(true), new Reader(false));
    private final List<List<String>> logs = List.of(new ArrayList<>(), new ArrayList<>());
    private final int[] stableEntries = new int[2];         // of each partition: those before the first open one
    private int polls;
    private int requests;
    private int requestsUntilMarker;

    /**
     * Appends to a partition, and returns the values of a replay.
     *
     * @param openRequests an open transaction ends after this number of requests
     */
    List<String> replay(int partition, int openRequests, List<String> entries) {
        logs.get(partition).addAll(entries);
        stableEntries[partition] = (int) logs.get(partition).stream().takeWhile(entry -> !entry.startsWith("open")).count();
        polls = 0;
        requests = 0;
        requestsUntilMarker = openRequests;
        var values = new ArrayList<String>();
        changelogs.replay(new TopicPartition("changelog", partition), (key, value) -> {
            expect("the key of a change", key).toBe("fishery", "All records have this key, and change.accept takes it first.");
            values.add(value);
        });
        return values;
    }

    private static long start(TopicPartition partition) {
        return partition.partition() * 5_000_000_000L;
    }

    private final class Reader extends MockConsumer<String, String> {
        private final boolean readCommitted;

        Reader(boolean readCommitted) {
            super("earliest");
            this.readCommitted = readCommitted;
            Stream.of(0, 1).map(number -> new TopicPartition("changelog", number))
                .forEach(partition -> updateBeginningOffsets(Map.of(partition, start(partition))));
        }

        @Override
        public Map<TopicPartition, Long> endOffsets(Collection<TopicPartition> partitions) {
            return partitions.stream().collect(Collectors.toMap(partition -> partition, this::requestEnd));
        }

        @Override
        public void seekToBeginning(Collection<TopicPartition> partitions) {
            super.seekToBeginning(partitions.isEmpty() ? assignment() : partitions);
        }

        @Override
        public void seekToEnd(Collection<TopicPartition> partitions) {
            endOffsets(partitions.isEmpty() ? assignment() : partitions).forEach(this::seek);
        }

        @Override
        public OptionalLong currentLag(TopicPartition partition) {
            return OptionalLong.of(requestEnd(partition) - position(partition));
        }

        @Override
        public ConsumerRecords<String, String> poll(Duration timeout) {
            expect("the partitions of a consumer that polls", assignment()).toSatisfy(!assignment().isEmpty(), "the changelog",
                "Without a partition, Kafka's consumer throws an IllegalStateException in poll.");
            if (Thread.interrupted()) {
                throw new InterruptException("poll is interrupted");
            } else if (++polls == 2) {
                inSecondPoll.run();
            }
            var records = new HashMap<TopicPartition, List<ConsumerRecord<String, String>>>();
            var next = new HashMap<TopicPartition, OffsetAndMetadata>();
            endOffsets(assignment()).forEach((partition, end) -> {
                var first = Math.max(start(partition), position(partition));
                seek(partition, first);                     // as with auto.offset.reset=earliest
                for (var offset = first; offset < Math.min(end, first + offsetsInAPoll) && !isPaused(partition); offset++) {
                    var entry = logs.get(partition.partition()).get((int) (offset - start(partition)));
                    if (!entry.equals(MARKER) && !(readCommitted && entry.startsWith("aborted"))) {
                        records.computeIfAbsent(partition, any -> new ArrayList<>()).add(new ConsumerRecord<>(partition.topic(),
                            partition.partition(), offset, "fishery", entry.equals("null") ? null : entry));
                    }
                    next.put(partition, new OffsetAndMetadata(offset + 1));
                }
            });
            next.forEach(this::seek);
            return new ConsumerRecords<>(records, next);
        }

        private boolean isPaused(TopicPartition partition) {
            return paused().contains(partition);
        }

        private long requestEnd(TopicPartition partition) {
            var log = logs.get(partition.partition());
            hasAskedUncommitted |= !readCommitted;
            if (++requests > 500 + requestsUntilMarker + 4 * log.size()) {
                throw new CheckFailure("requests to the broker", "a few", "no end of them", "The partition has " + log
                    + ", from offset " + start(partition) + " on. No poll returns a marker, but the position moves past it.");
            }
            if (requests >= requestsUntilMarker && stableEntries[partition.partition()] < log.size()) {
                log.replaceAll(entry -> entry.replace("open ", openOneAborts ? "aborted " : ""));
                log.add(MARKER);
                stableEntries[partition.partition()] = log.size();
            }
            return start(partition) + (readCommitted ? stableEntries[partition.partition()] : log.size());
        }
    }

    /** Replays a changelog whose last transaction stays open while hours pass. */
    static final class SlowCommit implements Runnable {
        @Override
        public void run() {
            var changes = new TransactionalChangelog().replay(0, 20_000, List.of("100", MARKER, "open 150"));
            expect("the changes, if the transaction of 150 commits after several hours, and 20000 requests", changes)
                .ifSo(List.of(List.of(), List.of("100")).contains(changes), "the loop gives up after some time or some polls.")
                .toBe(List.of("100", "150"), "Without 150, the task would continue with an old total.");
        }
    }
}
