package minibroker.isolation;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.Footprint;
import brokerfromscratch.testkit.check.Expect;
import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.RandomCheck;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.random.RandomCalls;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(1)
@DisplayName("Step 1: Find the last stable offset")
class TransactionIndexCheck {
    private static final long FAR = 3_000_000_000L;                    // larger than an int
    private static final int MANY = 3_000;

    private final LogInWords log = new LogInWords();

    @Test
    @DisplayName("a transaction begins with its first batch")
    @Must("open")
    void firstBatch() {
        log.append("- A B A A");
        open().ifGot(byId(Map.of("A", 4L, "B", 2L)), "each batch replaces the first offset of its transaction.")
            .toBe(byId(Map.of("A", 1L, "B", 2L)), "The later batches of A belong to the transaction that began at offset 1.");
    }

    @Test
    @DisplayName("a marker ends only the transaction of its producer, and the next batch begins a new one")
    @Must("open")
    void marker() {
        log.append("A B C A:commit C:abort");
        open().toBe(byId(Map.of("B", 1L)), "A and C have their markers. For open(), the high watermark does not matter.");
        log.append("A");
        open().toBe(byId(Map.of("A", 5L, "B", 1L)), "A has begun its second transaction.");
    }

    @Test
    @DisplayName("a marker without an open transaction changes nothing")
    @Must("open")
    void markerAlone() {
        log.append("A A:commit B");
        try {
            log.append("A:commit C:abort");
        } catch (NullPointerException e) {
            expect("a marker of a producer without an open transaction", e.toString())
                .ifSo(true, "a Map returns null for this producer, and that is used as an offset.")
                .toBe("no exception", "A marker can be repeated, or its producer has written nothing here.");
        }
        open().toBe(byId(Map.of("B", 2L)), "The last two markers have no transaction to end.");
    }

    @Test
    @DisplayName("without an open transaction, consumers read up to the high watermark")
    @Must("stable")
    void nothingOpen() {
        stable(0).toBe(0L, "The log is empty.");
        log.append("- A B A:commit B:abort - -");
        stable(7)
            .ifSo(stableOf("- A B A:commit B:abort", 5) == 2 && stableOf("- A B A:commit B:commit", 5) == 5,
                "an aborted transaction still counts as open.")
            .toBe(7L, "All transactions are decided. An aborted one does not stop consumers: they skip it.");
    }

    @Test
    @DisplayName("consumers stop at the oldest open transaction")
    @Must("stable")
    void oldest() {
        log.append("- C A B C A:commit");
        stable(6).ifSo(stableOf("- C A B C A:commit", 6) == 6 && stableOf("A", 1) == 1, "open transactions are not looked at.")
            .toBe(1L, "C and B are open, and C began first. A has committed, but its record comes after one of C's.");
        log.append("C:abort C");
        stable(8).toBe(3L, "The first transaction of C has ended. Now B's is the oldest.");
    }

    @Test
    @DisplayName("the last stable offset is never above the high watermark")
    @Must("stable")
    void belowHighWatermark() {
        log.append("- - - A B A:commit");
        stable(2).toBe(2L, "The followers do not have offset 2 yet, so no consumer may read it.");
        log.index().lastStableOffset(3);
        stable(1).toBe(1L, "An earlier call had the high watermark 3. The result is at most the high watermark of this call.");
    }

    @Test
    @DisplayName("offsets and producer ids can be larger than an int")
    @Must("stable")
    void large() {
        log.index().appended(FAR, FAR + 1);
        log.index().appended(FAR + 1, FAR + 2);
        log.index().ended(FAR, FAR + 3, true);
        expect("lastStableOffset(3000000004)", log.index().lastStableOffset(FAR + 4)).toBe(FAR + 2,
            "Producer 3000000000 has a record at 3000000001, and its commit marker at 3000000003. Only the transaction of "
                + "producer 3000000001 is open, and it begins at 3000000002.");
    }

    @Test
    @DisplayName("a marker counts when it is below the high watermark")
    @Must("replicated")
    void replicated() {
        log.append("- A B A:commit B:abort");
        stable(3)
            .ifSo(stableOf("- A A:commit", 2) == 2 && stableOf("- A - A:commit", 2) == 1,
                "a marker counts when it is exactly at the high watermark.")
            .toBe(1L, "A's marker is at offset 3. The high watermark is the first offset that is not replicated.");
        stable(3).ifSo(true, "lastStableOffset removes something that is still needed.")
            .toBe(1L, "A's marker at offset 3 is not replicated. This is the second call with this high watermark, and the "
                + "first one had the right result.");
        stable(4).toBe(2L, "A's marker is replicated now, but B's is not. The rule is the same for an abort.");
        stable(5).toBe(5L, "Both markers are replicated.");
    }

    @Test
    @DisplayName("the transaction that began first stops consumers, whatever the order of the markers")
    @Must("replicated")
    void markersInAnotherOrder() {
        log.append("- A B C B:commit A:commit C:commit");
        stable(4)
            .ifSo(stableOf("- A B B:commit A:commit", 3) == 2 && stableOf("- B A B:commit A:commit", 3) == 1,
                "only the transaction with the first marker is looked at.")
            .toBe(1L, "No marker is replicated. B ended first, but A began first.");
        stable(6).toBe(3L, "The markers of B and A are replicated now, so only C is left.");
    }

    @Test
    @DisplayName("several transactions of one producer can wait for the high watermark")
    @Must("replicated")
    void severalOfOneProducer() {
        log.append("A A:commit A A:abort A - B:commit");
        stable(1)
            .ifSo(stableOf("A A:commit B B:abort C", 1) == 0, "a later transaction of a producer replaces its earlier one.")
            .toBe(0L, "The marker at offset 1 is not replicated.");
        stable(3).toBe(2L, "The first marker is replicated, and the second one is not.");
        stable(7).toBe(4L, "The third transaction of A is open.");
    }

    @Test
    @DisplayName("thousands of transactions can wait for the high watermark")
    @Must("replicated")
    void manyWait() {
        log.append("A A:abort ".repeat(MANY).strip());
        expect("lastStableOffset(1) after " + MANY + " times [A, A:abort]", log.index().lastStableOffset(1))
            .toBe(0L, "The first marker is not replicated.");
    }

    @Test
    @DisplayName("committed transactions with replicated markers need no memory")
    @Must("replicated")
    void forgets() throws IllegalAccessException {
        var index = log.index();
        for (long id = 0; id < 20_000; id++) {
            index.appended(id, 2 * id);
            index.ended(id, 2 * id + 1, true);
            if (id % 100 == 99) {
                index.lastStableOffset(2 * id + 2);
            }
        }
        var values = Footprint.of(index);
        expect("the values in the fields of the index", values).toSatisfy(values <= 10_000, "at most 10,000",
            "20,000 producers have each committed a transaction. lastStableOffset was called with a high watermark above all "
                + "markers. A partition can have millions of transactions.");
    }

    @Test
    @DisplayName("aborted transactions are reported, and no others")
    @Must("aborted")
    void aborted() {
        log.append("A B A A:abort B:commit A A:commit A:abort A A:abort A:abort C");
        expectAborted(0, 12, List.of("A 0..3", "A 8..9"),
            "Each extends from its first record to its marker. The markers at 7 and 10 have no transaction to abort.");
        expectAborted(4, 8, List.of(), "No aborted transaction overlaps these offsets.");
    }

    @Test
    @DisplayName("an aborted transaction is still reported when it is stable")
    @Must("aborted")
    void abortedStays() {
        log.append("A A:abort -");
        log.index().lastStableOffset(3);
        expectAborted(0, 3, List.of("A 0..1"),
            "lastStableOffset(3) has seen the high watermark pass the marker, but a consumer may read this next week.");
    }

    @Test
    @DisplayName("thousands of aborted transactions are all reported")
    @Must("aborted")
    void manyAborted() {
        log.append("A A:abort ".repeat(MANY).strip());
        log.index().lastStableOffset(2 * MANY);
        expect("the size of aborted(0, %d) after %d times [A, A:abort]".formatted(2 * MANY, MANY),
            log.index().aborted(0, 2 * MANY).size()).toBe(MANY,
                "lastStableOffset has seen the high watermark pass all markers, but a consumer can begin at the oldest offset.");
    }

    private static Map<Long, Long> byId(Map<String, Long> byName) {
        var byId = new TreeMap<Long, Long>();
        byName.forEach((name, offset) -> byId.put(LogInWords.producerId(name), offset));
        return byId;
    }

    private Expect<Map<Long, Long>> open() {
        return expect("open() of the log " + log + ", where A is 1000", new TreeMap<>(log.index().open()));
    }

    private Expect<Long> stable(long highWatermark) {
        return expect("lastStableOffset(%d) of the log %s".formatted(highWatermark, log),
            log.index().lastStableOffset(highWatermark));
    }

    /** Returns the last stable offset of another log. */
    private static long stableOf(String words, long highWatermark) {
        var other = new LogInWords();
        other.append(words);
        return other.index().lastStableOffset(highWatermark);
    }

    private void expectAborted(long from, long to, List<String> expected, String facts) {
        expect("aborted(%d, %d) of the log %s".formatted(from, to, log), LogInWords.text(log.index().aborted(from, to)))
            .toBe(expected, facts);
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.compare(TransactionIndexCalls.class, 200);
    }
}
