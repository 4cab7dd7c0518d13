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

@Step(3)
@DisplayName("Step 3: Start from a snapshot")
class IndexSnapshotCheck {
    private static final long A = LogInWords.producerId("A");
    private static final long B = LogInWords.producerId("B");
    private static final long FAR = 3_000_000_000L;                    // larger than an int

    @Test
    @DisplayName("aborted transactions are still aborted")
    @Must("still-aborted")
    void aborted() {
        var index = restore(new TransactionRange(A, 0, 3), new TransactionRange(B, 5, FAR));
        expect("the aborted transactions", abortedIn(index)).toBe(List.of("A 0..3", "B 5..3000000000"),
            "The snapshot has these two. Each transaction with a marker in a snapshot is aborted.");
    }

    @Test
    @DisplayName("open transactions are still open")
    @Must("still-open")
    void open() {
        var index = restore(new TransactionRange(A, 4, IndexSnapshot.OPEN), new TransactionRange(B, FAR, IndexSnapshot.OPEN));
        expect("open()", new TreeMap<>(index.open())).toBe(new TreeMap<>(Map.of(A, 4L, B, FAR)),
            "These two have no marker yet, so consumers must still wait for them. A is 1000, and B is 1001.");
        expect("open() after an empty snapshot", restore().open()).toBe(Map.of(),
            "A snapshot with two open transactions was restored before this one, but each call returns a new index.");
    }

    @Test
    @DisplayName("the transactions of one producer stay apart, in whatever order the snapshot has them")
    @Must("log-order")
    void order() {
        var index = restore(new TransactionRange(A, FAR, IndexSnapshot.OPEN), new TransactionRange(A, 5, 8),
            new TransactionRange(B, 1, 6), new TransactionRange(A, 0, 3));
        var inLogOrder = restore(new TransactionRange(A, 0, 3), new TransactionRange(B, 1, 6), new TransactionRange(A, 5, 8),
            new TransactionRange(A, FAR, IndexSnapshot.OPEN));
        var aborted = List.of("A 0..3", "B 1..6", "A 5..8");
        var why = "The snapshot has A open from 3000000000, A 5..8, B 1..6 and A 0..3, in this order.";
        expect("the aborted transactions", abortedIn(index))
            .ifSo(abortedIn(inLogOrder).equals(aborted) && abortedIn(index).contains("A 3000000000..8"),
                "the index is called in the order of the list. A marker ends what is open, so the order of the log counts.")
            .toBe(aborted, why);
        expect("open()", index.open()).toBe(Map.of(A, FAR), why);
    }

    @Test
    @DisplayName("the index is called in the order of the offsets, even if transactions overlap")
    @Must("log-order")
    void orderOfCalls() throws Throwable {
        var offsets = RecordingOfIndex.offsetsOfRestore(new long[][] {{A, 9, IndexSnapshot.OPEN}, {A, 5, 8},
            {B + 1, 2, IndexSnapshot.OPEN}, {B, 1, 6}, {A, 0, 3}});
        expect("the offsets in the calls of appended and ended", offsets)
            .ifGot(List.of(0L, 3L, 1L, 6L, 2L, 5L, 8L, 9L), "each marker is given to the index directly after its first offset.")
            .toSatisfy(offsets.equals(offsets.stream().sorted().toList()), "[0, 1, 2, 3, 5, 6, 8, 9]",
                "The snapshot has A open from 9, A 5..8, C open from 2, B 1..6 and A 0..3. A class from step 1 may rely on the "
                    + "order of the log.");
    }

    private static TransactionIndex restore(TransactionRange... transactions) {
        return new IndexSnapshot(List.of(transactions)).restore();
    }

    private static List<String> abortedIn(TransactionIndex index) {
        return LogInWords.text(index.aborted(0, Long.MAX_VALUE));
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.compare(IndexSnapshotCalls.class, 100);
    }
}
