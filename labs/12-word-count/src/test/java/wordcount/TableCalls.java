package wordcount;

import static brokerfromscratch.testkit.check.Expect.expect;
import static brokerfromscratch.testkit.random.RandomCalls.tell;

import brokerfromscratch.testkit.random.From;
import brokerfromscratch.testkit.random.OneOf;
import brokerfromscratch.testkit.random.UpTo;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;

/** The random calls of step 2. They write a changelog, and {@link #read} returns its table. */
public final class TableCalls {
    private static final TopicPartition CHANGELOG = new TopicPartition("changelog", 3);

    private final List<ConsumerRecord<String, Long>> changes = new ArrayList<>();
    private long end;

    /** Appends a record after a gap in the offsets. The count -1 stands for a tombstone. */
    public void change(@From(0) long gap, @OneOf({"to", "be", "", "To"}) String word, @From(-1) long count,
            @UpTo(2) int timestampMs) {
        tell("the changelog has \"%s\" = %s at offset %d, with the timestamp %d", word, count < 0 ? null : count, end + gap,
            timestampMs);
        changes.add(new ConsumerRecord<>(CHANGELOG.topic(), CHANGELOG.partition(), end + gap, timestampMs,
            TimestampType.CREATE_TIME, -1, -1, word, count < 0 ? null : count, new RecordHeaders(), Optional.empty()));
        end += gap + 1;
    }

    /** Appends the marker of a transaction: an offset without a record. */
    public void marker() {
        tell("the changelog has a marker at offset %d", end);
        end++;
    }

    /** The first polls return nothing, because the network is slow. */
    public Map<String, Long> read(@From(1) @UpTo(3) int recordsInAPoll, @UpTo(2) int emptyPolls) {
        var consumer = new MockConsumer<String, Long>("earliest") {
            private int polls;
            private int next;

            @Override
            public synchronized ConsumerRecords<String, Long> poll(Duration timeout) {
                expect("the calls of poll", ++polls).toSatisfy(polls < emptyPolls + changes.size() + 50, "fewer",
                    "The position has reached `end`.");
                var from = next;
                if (polls > emptyPolls) {
                    next = Math.min(changes.size(), from + recordsInAPoll);
                    seek(CHANGELOG, next == changes.size() ? end : changes.get(next - 1).offset() + 1);
                }
                return from == next ? ConsumerRecords.empty() : new ConsumerRecords<>(Map.of(CHANGELOG,
                    changes.subList(from, next)), Map.of(CHANGELOG, new OffsetAndMetadata(position(CHANGELOG))));
            }
        };
        tell("%d polls return nothing, and each later one up to %d records", emptyPolls, recordsInAPoll);
        consumer.updateBeginningOffsets(Map.of(CHANGELOG, 0L));
        consumer.updateEndOffsets(Map.of(CHANGELOG, end));
        return new TreeMap<>(ChangelogTable.read(consumer, CHANGELOG));
    }

    /** Reads one record that comes after many polls without any, while hours pass. */
    static final class SlowNetwork implements Runnable {
        @Override
        public void run() {
            var changelog = new TableCalls();
            changelog.change(0, "to", 1, 0);
            var table = changelog.read(1, 50_000);
            expect("the table, if the only record arrives after several hours, and 50000 empty polls", table)
                .ifGot(Map.of(), "the loop gives up after some time, or after a number of polls.")
                .toBe(Map.of("to", 1L), "However long it takes, only the position shows whether the table is complete.");
        }
    }
}
