package minibroker.isolation;

import static brokerfromscratch.testkit.check.Expect.expect;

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
@DisplayName("Find the last stable offset")
class TransactionIndexCheck {
    private static final long FAR = 3_000_000_000L;                    // larger than an int

    private final LogInWords log = new LogInWords();

    @Test
    @DisplayName("a transaction begins with its first batch")
    @Must("open")
    void firstBatch() {
        log.append("- A B A A");
        expectOpen(Map.of("A", 1L, "B", 2L), "The later batches of A belong to the transaction that began at offset 1.");
    }

    @Test
    @DisplayName("a marker ends only the transaction of its producer, and the next batch begins a new one")
    @Must("open")
    void marker() {
        log.append("A B C A:commit C:abort");
        expectOpen(Map.of("B", 1L), "A and C have their markers. For open(), the high watermark does not matter.");
        log.append("A");
        expectOpen(Map.of("A", 5L, "B", 1L), "A has begun its second transaction.");
    }

    @Test
    @DisplayName("a marker without an open transaction changes nothing")
    @Must("open")
    void markerAlone() {
        log.append("A A:commit B");
        try {
            log.append("A:commit C:abort");
        } catch (NullPointerException e) {
            expect("a marker of a producer without an open transaction", e.toString()).toBe("no exception",
                "A marker can be repeated, or its producer has written nothing here. A Map returns null then.");
        }
        expectOpen(Map.of("B", 2L), "The last two markers have no transaction to end.");
    }

    @Test
    @DisplayName("without an open transaction, consumers read up to the high watermark")
    @Must("stable")
    void nothingOpen() {
        expectStable(0, 0, "The log is empty.");
        log.append("- A B A:commit B:abort - -");
        expectStable(7, 7, "All transactions are decided. An aborted one does not stop consumers: they skip it.");
    }

    @Test
    @DisplayName("consumers stop at the oldest open transaction")
    @Must("stable")
    void oldest() {
        log.append("- C A B C A:commit");
        expectStable(6, 1, "C and B are open, and C began first. A has committed, but its record comes after one of C.");
        log.append("C:abort C");
        expectStable(8, 3, "The first transaction of C has ended. Now that of B is the oldest.");
    }

    @Test
    @DisplayName("the last stable offset is never above the high watermark")
    @Must("stable")
    void belowHighWatermark() {
        log.append("- - - A B A:commit");
        expectStable(2, 2, "The followers do not have offset 2 yet, so no consumer may read it.");
    }

    @Test
    @DisplayName("offsets and producer ids can be larger than an int")
    @Must("stable")
    void large() {
        log.index().appended(FAR, FAR + 1);
        log.index().appended(FAR + 1, FAR + 2);
        log.index().ended(FAR, FAR + 3, true);
        expect("the last stable offset", log.index().lastStableOffset(FAR + 4)).toBe(FAR + 2,
            "Only the transaction at 3000000002 is open. Do you use an int, or compare two Long objects with ==?");
    }

    @Test
    @DisplayName("a marker counts when it is below the high watermark")
    @Must("replicated")
    void replicated() {
        log.append("- A B A:commit B:abort");
        expectStable(3, 1, "A's marker is at offset 3. The high watermark is the first offset that is not replicated.");
        expectStable(3, 1, "Nothing has changed since the last call. Did that call remove too much?");
        expectStable(4, 2, "A's marker is replicated now, but that of B is not. The rule is the same for an abort.");
        expectStable(5, 5, "Both markers are replicated.");
    }

    @Test
    @DisplayName("the transaction that began first stops consumers, in whatever order the markers are")
    @Must("replicated")
    void markersInAnotherOrder() {
        log.append("- A B C B:commit A:commit C:commit");
        expectStable(4, 1, "No marker is replicated. B ended first, but A began first. Compare the first offsets of all three.");
        expectStable(6, 3, "The markers of B and A are replicated now, so only C is left.");
    }

    @Test
    @DisplayName("several transactions of one producer can wait for the high watermark")
    @Must("replicated")
    void severalOfOneProducer() {
        log.append("A A:commit A A:abort A - B:commit");
        expectStable(1, 0, "The marker at offset 1 is not replicated. Has a later transaction of A replaced the first one?");
        expectStable(3, 2, "The first marker is replicated, and the second one is not.");
        expectStable(7, 4, "The third transaction of A is open.");
    }

    @Test
    @DisplayName("aborted transactions are reported, and no others")
    @Must("aborted")
    void aborted() {
        log.append("A B A A:abort B:commit A A:commit A:abort A A:abort A:abort C");
        expectAborted(0, 12, List.of("A 0..3", "A 8..9"),
            "Each reaches from its first record to its marker. The markers at 7 and 10 have no transaction to abort.");
        expectAborted(4, 8, List.of(), "No aborted transaction has a part in these offsets. AbortedTransactions finds that out.");
    }

    @Test
    @DisplayName("an aborted transaction is still reported when it is stable")
    @Must("aborted")
    void abortedStays() {
        log.append("A A:abort -");
        log.index().lastStableOffset(3);
        expectAborted(0, 3, List.of("A 0..1"), "The high watermark has passed it, but a consumer may read it next week.");
    }

    private void expectOpen(Map<String, Long> byName, String suspicion) {
        var expected = new TreeMap<Long, Long>();
        byName.forEach((name, offset) -> expected.put(LogInWords.producerId(name), offset));
        expect("open() of the log " + log + ", where A is 1000", new TreeMap<>(log.index().open())).toBe(expected, suspicion);
    }

    private void expectStable(long highWatermark, long expected, String suspicion) {
        expect("lastStableOffset(%d) of the log %s".formatted(highWatermark, log), log.index().lastStableOffset(highWatermark))
            .toBe(expected, suspicion);
    }

    private void expectAborted(long from, long to, List<String> expected, String suspicion) {
        expect("aborted(%d, %d) of the log %s".formatted(from, to, log), LogInWords.text(log.index().aborted(from, to)))
            .toBe(expected, suspicion);
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.compare(TransactionIndexCalls.class, 200);
    }
}
