package minibroker.isolation;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.RandomCheck;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.random.RandomCalls;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(2)
@DisplayName("Name what to skip")
class AbortedTransactionsCheck {
    private final AbortedTransactions aborted = new AbortedTransactions();
    private final List<TransactionRange> added = new ArrayList<>();

    @Test
    @DisplayName("all transactions within the offsets are found, also several of one producer")
    @Must("overlap")
    void within() {
        add("A", 10, 12);
        add("B", 11, 14);
        add("A", 15, 3_000_000_000L);
        expectFound(0, Long.MAX_VALUE, "A producer can abort many times.", "A 10..12", "B 11..14", "A 15..3000000000");
        expectFound(0, 16, "Each consumer gets the list, so remove nothing.", "A 10..12", "B 11..14", "A 15..3000000000");
    }

    @Test
    @DisplayName("a transaction that began before the offsets is found")
    @Must("overlap")
    void beganBefore() {
        add("B", 12, 13);
        add("A", 10, 20);
        expectFound(15, 30, "The consumer begins in the middle of A's transaction, and must skip the rest of it.", "A 10..20");
        expectFound(20, 30, "from is inclusive, and the marker is a part of its transaction.", "A 10..20");
    }

    @Test
    @DisplayName("a transaction whose marker comes after the offsets is found")
    @Must("overlap")
    void endsAfter() {
        add("B", 30, 31);
        add("A", 10, 40);
        expectFound(0, 11, "The response has A's first record, although its marker is far away, even after B's.", "A 10..40");
        expectFound(15, 20, "The response is in the middle of A's transaction.", "A 10..40");
    }

    @Test
    @DisplayName("a transaction that has ended before the offsets is left out")
    @Must("not-before")
    void endedBefore() {
        add("A", 10, 20);
        expectFound(21, 30, "The consumer would never see this marker, so it would skip A's committed records, too.");
    }

    @Test
    @DisplayName("a transaction that begins after the offsets is left out")
    @Must("not-after")
    void beginsAfter() {
        expectFound(0, 10, "Nothing was aborted.");
        add("A", 10, 20);
        expectFound(0, 10, "to is exclusive: the last offset of the response is 9.");
    }

    private void add(String producer, long firstOffset, long markerOffset) {
        var range = new TransactionRange(LogInWords.producerId(producer), firstOffset, markerOffset);
        added.add(range);
        aborted.add(range);
    }

    private void expectFound(long from, long to, String suspicion, String... expected) {
        expect("overlapping(%d, %d) of %s".formatted(from, to, LogInWords.text(added)),
            LogInWords.text(aborted.overlapping(from, to))).toBe(List.of(expected), suspicion);
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.compare(AbortedTransactionsCalls.class);
    }
}
