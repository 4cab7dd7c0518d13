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
@DisplayName("Start from a snapshot")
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
            "Each transaction with a marker in a snapshot is aborted. The index needs its first batch, and then its marker.");
    }

    @Test
    @DisplayName("open transactions are still open")
    @Must("still-open")
    void open() {
        var index = restore(new TransactionRange(A, 4, IndexSnapshot.OPEN), new TransactionRange(B, FAR, IndexSnapshot.OPEN));
        expect("open()", new TreeMap<>(index.open())).toBe(new TreeMap<>(Map.of(A, 4L, B, FAR)),
            "OPEN is no offset. These two have no marker yet, so consumers must still wait for them.");
        expect("open() after an empty snapshot", restore().open()).toBe(Map.of(), "Each call returns a new index.");
    }

    @Test
    @DisplayName("the transactions of one producer stay apart, in whatever order the snapshot has them")
    @Must("log-order")
    void order() {
        var index = restore(new TransactionRange(A, FAR, IndexSnapshot.OPEN), new TransactionRange(A, 5, 8),
            new TransactionRange(B, 1, 6), new TransactionRange(A, 0, 3));
        var why = "The snapshot lists A's open transaction first, but it is the last one in the log. A marker ends what is open.";
        expect("the aborted transactions", abortedIn(index)).toBe(List.of("A 0..3", "B 1..6", "A 5..8"), why);
        expect("open()", index.open()).toBe(Map.of(A, FAR), why);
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
