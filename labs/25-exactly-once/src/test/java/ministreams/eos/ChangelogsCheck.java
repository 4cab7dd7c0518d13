package ministreams.eos;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(2)
@DisplayName("Restore what was committed")
class ChangelogsCheck {
    private static final TopicPartition CHANGELOG = new TopicPartition("changelog", 2);
    private static final String MARKER = "marker";
    /** An open transaction is committed after this number of requests. */
    private static final int REQUESTS_UNTIL_MARKER = 12;

    private final CommittedChangelogs changelogs = new CommittedChangelogs(new Reader(true), new Reader(false));
    private final List<String> log = new ArrayList<>();
    private int requests;

    @Test
    @DisplayName("changes of an aborted transaction are left out")
    @Must("restore-committed")
    void skipsAborted() {
        expect("the changes", replay("100", MARKER, "aborted 150", MARKER, "170", MARKER)).toBe(List.of("100", "170"),
            "Read with the consumer that skips aborted records, until its position is at the end. A poll can be empty before.");
    }

    @Test
    @DisplayName("each replay starts at the beginning, and ends even if the last offsets have no record")
    @Must("restore-all")
    void readsAll() {
        expect("the changes of an empty changelog", replay()).toBe(List.of(), "There is nothing to pass on.");
        replay("100", MARKER);
        expect("the changes in a second replay", replay("120", MARKER, MARKER)).toBe(List.of("100", "120"),
            "A task that comes back has an empty store. Seek to the beginning each time, and read up to the end.");
    }

    @Test
    @DisplayName("replay waits for a transaction whose marker has not arrived yet")
    @Must("restore-wait")
    void waitsForMarker() {
        expect("the changes", replay("100", MARKER, "open 150")).toBe(List.of("100", "150"),
            "With read_committed, endOffsets returns the last stable offset, which is before the open transaction. "
                + "Which consumer knows the real end?");
    }

    /** Appends to the changelog, and returns the values of a replay. */
    private List<String> replay(String... entries) {
        log.addAll(List.of(entries));
        var values = new ArrayList<String>();
        changelogs.replay(CHANGELOG, (key, value) -> {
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
            updateBeginningOffsets(Map.of(CHANGELOG, 0L));
        }

        @Override
        public Map<TopicPartition, Long> endOffsets(Collection<TopicPartition> partitions) {
            return Map.of(CHANGELOG, requestEnd());
        }

        @Override
        public ConsumerRecords<String, String> poll(Duration timeout) {
            var offset = position(CHANGELOG);
            if (offset >= requestEnd()) {
                return ConsumerRecords.empty();
            }
            seek(CHANGELOG, offset + 1);
            var entry = log.get((int) offset);
            var record = new ConsumerRecord<>(CHANGELOG.topic(), CHANGELOG.partition(), offset, "fishery", entry);
            return entry.equals(MARKER) || readCommitted && entry.startsWith("aborted") ? ConsumerRecords.empty()
                : new ConsumerRecords<>(Map.of(CHANGELOG, List.of(record)), Map.of());
        }

        private long requestEnd() {
            expect("requests to the broker", ++requests).toSatisfy(requests < 500, "a few",
                "The loop does not end. The last offset is a marker, which no poll returns. Compare the position with the end.");
            if (requests == REQUESTS_UNTIL_MARKER && log.stream().anyMatch(entry -> entry.startsWith("open"))) {
                log.replaceAll(entry -> entry.replace("open ", ""));
                log.add(MARKER);
            }
            return log.stream().takeWhile(entry -> !(readCommitted && entry.startsWith("open"))).count();
        }
    }
}
