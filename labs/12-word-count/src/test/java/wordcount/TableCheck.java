package wordcount;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.RandomCheck;
import brokerfromscratch.testkit.check.Review;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.forced.FastClock;
import brokerfromscratch.testkit.forced.ShortSleeps;
import brokerfromscratch.testkit.random.RandomCalls;
import brokerfromscratch.testkit.streams.Failures;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.WakeupException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@Step(2)
@DisplayName("Step 2: Rebuild the table")
@ExtendWith(ShortSleeps.class)
class TableCheck {
    private static final TopicPartition CHANGELOG = new TopicPartition("word-count-counts-store-changelog", 0);

    private final Changelog changelog = new Changelog();

    /** A stock consumer without a broker. Each {@link #then} adds what one more poll returns. */
    private static final class Changelog extends MockConsumer<String, Long> {
        private int polls;
        private long end;
        private long position;
        private long returned;                                  // records

        Changelog() {
            super("earliest");
            updateBeginningOffsets(Map.of(CHANGELOG, 0L));
            endsAt(0);
        }

        Changelog endsAt(long end) {
            this.end = end;
            updateEndOffsets(Map.of(CHANGELOG, end));
            return this;
        }

        Changelog thenNothing() {
            schedulePollTask(() -> {});
            return this;
        }

        /** The next poll returns no record, but skips an offset that has none. */
        Changelog thenMarker(long offset) {
            schedulePollTask(() -> seek(CHANGELOG, offset + 1));
            return this;
        }

        Changelog then(long offset, String word, Long count) {
            schedulePollTask(() -> add(offset, word, count));
            return this;
        }

        /** The next poll returns both records. */
        Changelog thenBoth(long offset, String word, String nextWord) {
            schedulePollTask(() -> {
                add(offset, word, 1L);
                add(offset + 1, nextWord, 1L);
            });
            return this;
        }

        private void add(long offset, String word, Long count) {
            addRecord(new ConsumerRecord<>(CHANGELOG.topic(), CHANGELOG.partition(), offset, word, count));
        }

        /** The next poll returns a record, and another program appends one more in the meantime. */
        Changelog thenWhileItGrows(long offset, String word) {
            schedulePollTask(() -> {
                add(offset, word, 1L);
                updateEndOffsets(Map.of(CHANGELOG, end + offset + 1));
            });
            return this;
        }

        @Override
        public synchronized ConsumerRecords<String, Long> poll(Duration timeout) {
            if (Thread.interrupted()) {
                throw new InterruptException("poll is interrupted");
            } else if (++polls > 20) {
                expect("calls of poll()", "more than 20; the position is " + position + ", and `end` is " + end)
                    .toBe("as many as it takes to reach the end", whyItEnds());
            }
            var records = super.poll(timeout);
            position = position(CHANGELOG);
            returned += records.count();
            return records;
        }

        private String whyItEnds() {
            if (position > end) {
                return "The position can be greater than `end`, because other programs can add records.";
            }
            return returned < end
                ? "The position is at `end`. Some offsets have no record: it was compacted, or a transaction ends there."
                : "`end` is the offset after the last record. So when the position is at `end`, you have read everything, "
                    + "and no poll moves it further.";
        }
    }

    private Map<String, Long> table() {
        return new TreeMap<>(ChangelogTable.read(changelog, CHANGELOG));
    }

    /** Applies changes of "to" to a table with "be", without {@code read}, which may still be open. */
    private static Map<String, Long> tableAfter(Long... counts) {
        var table = new TreeMap<>(Map.of("be", 1L));
        for (var count : counts) {
            ChangelogTable.apply(table, new ConsumerRecord<>(CHANGELOG.topic(), 0, 0, "to", count));
        }
        return table;
    }

    @Test
    @DisplayName("the last record of a word is its row")
    @Must("table-last")
    void lastOneWins() {
        expect("the table after the changes to=1 and to=2", tableAfter(1L, 2L))
            .ifGot(Map.of("to", 3L, "be", 1L), "you add the value to the old one.")
            .ifGot(Map.of("to", 1L, "be", 1L), "you keep the first value.")
            .toBe(new TreeMap<>(Map.of("to", 2L, "be", 1L)), "The table had be=1. Each record has the complete new value.");
        expect("the table after the changes to=2 and to=1", tableAfter(2L, 1L)).toBe(new TreeMap<>(Map.of("to", 1L, "be", 1L)),
            "The table had be=1. A count can also become smaller, for example after a correction.");
    }

    @Test
    @DisplayName("a record with the value null removes its row")
    @Must("table-null")
    void nullRemoves() {
        expect("the table after the changes to=1 and to=null", tableAfter(1L, null)).toBe(new TreeMap<>(Map.of("be", 1L)),
            "The table had be=1. A tombstone deletes its row, and a row with the value null is not the same as no row.");
        expect("the table after the change to=null", tableAfter((Long) null)).toBe(new TreeMap<>(Map.of("be", 1L)),
            "The table had only be=1. Compaction may have removed a word's older records, so there may be no row to remove.");
        var texts = new TreeMap<String, String>();
        ChangelogTable.apply(texts, new ConsumerRecord<>(CHANGELOG.topic(), 0, 0, "to", ""));
        expect("a table of strings after the change to=\"\"", texts).toBe(new TreeMap<>(Map.of("to", "")),
            "Only null is a tombstone. An empty string is a value.");
    }

    @Test
    @DisplayName("all records of the changelog are read")
    @Must("table-end")
    void readsAll() {
        changelog.endsAt(3).then(0, "to", 1L).then(1, "be", 1L).then(2, "to", 2L);
        expect("the table", table()).ifSo(changelog.polls == 1, "you poll only once.")
            .toBe(new TreeMap<>(Map.of("to", 2L, "be", 1L)), "Three polls return to=1, be=1 and to=2, and `end` is 3.");
    }

    @Test
    @DisplayName("reading ends at the end offset, not at a poll without records")
    @Must("table-end")
    void readsToTheEnd() {
        changelog.endsAt(2).then(0, "to", 1L).thenNothing().thenNothing().then(1, "be", 1L);
        expect("the table", table()).ifSo(changelog.polls == 2 && changelog.position == 1, "the loop ends at an empty poll.")
            .toBe(new TreeMap<>(Map.of("to", 1L, "be", 1L)), "The polls return to=1, nothing, nothing, and be=1, because the "
                + "network is slow. Only the position shows whether the end is reached.");
    }

    @Test
    @DisplayName("offsets that compaction has removed do not matter")
    @Must("table-end")
    void gaps() {
        changelog.endsAt(10).then(4, "to", 7L).then(9, "be", 3L);
        expect("the table", table()).toBe(new TreeMap<>(Map.of("to", 7L, "be", 3L)),
            "The changelog has to=7 at offset 4 and be=3 at offset 9, and `end` is 10.");
    }

    @Test
    @DisplayName("reading ends even if the last offset has no record")
    @Must("table-end")
    void lastOffsetWithoutRecord() {
        changelog.endsAt(3).then(0, "to", 1L).then(1, "be", 1L).thenMarker(2);
        expect("the table", table()).toBe(new TreeMap<>(Map.of("to", 1L, "be", 1L)),
            "The changelog has to=1, be=1, and the marker of a transaction, so `end` is 3.");
    }

    @Test
    @DisplayName("reading ends even if somebody adds a record at the same time")
    @Must("table-end")
    void addedMeanwhile() {
        changelog.endsAt(2).then(0, "to", 1L).thenBoth(1, "be", "or");
        var table = table();
        table.remove("or");                                     // it may be there: it was added after `end` was asked for
        expect("the table, without \"or\"", table).toBe(new TreeMap<>(Map.of("to", 1L, "be", 1L)),
            "`end` is 2. The first poll returns to=1, and the second both be=1 at offset 1 and or=1 at offset 2. The record "
                + "before `end` belongs to the table.");
    }

    @Test
    @DisplayName("reading ends even if another program never stops adding records")
    @Must("table-end")
    void keepsGrowing() {
        changelog.endsAt(1);
        LongStream.range(0, 30).forEach(offset -> changelog.thenWhileItGrows(offset, "to"));
        expect("the table", table()).toBe(new TreeMap<>(Map.of("to", 1L)), "Each record of this changelog is to=1.");
    }

    @Test
    @DisplayName("a failure or an interrupt does not lead to half a table")
    @Must("table-end")
    void pollFails() {
        for (var failure : List.of(new TimeoutException("no response"), new WakeupException(), new KafkaException("damaged"))) {
            Failures.isPassedOn(failure, () -> new TableCheck().expectComplete("one poll throws a "
                + failure.getClass().getSimpleName(), () -> {
                    throw failure;
                }));
        }
        Failures.mayBeInterrupted(() -> expectComplete("the thread is interrupted", Thread.currentThread()::interrupt));
    }

    private void expectComplete(String event, Runnable inSecondPoll) {
        changelog.endsAt(2).then(0, "to", 1L).schedulePollTask(inSecondPoll);
        changelog.then(1, "be", 1L);
        expect("the table", table()).toBe(new TreeMap<>(Map.of("to", 1L, "be", 1L)), "Between to=1 and be=1, " + event
            + ". read may throw an exception, but a table that it returns must be complete.");
    }

    @Test
    @DisplayName("an empty changelog needs no poll")
    @Review
    void empty() {
        expect("the table", table()).toBe(new TreeMap<>(), "There is no record.");
        expect("calls of poll()", changelog.polls).toBe(0,
            "Here, poll() waits 100 ms for a record that does not come. The position is at `end` from the start.");
    }

    @Test
    @DisplayName("reading does not give up, however slow the network is")
    @Must("table-end")
    void doesNotGiveUp() {
        readsToTheEnd();
        FastClock.run(TableCalls.SlowNetwork.class);
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.compare(TableCalls.class, 60);
    }
}
