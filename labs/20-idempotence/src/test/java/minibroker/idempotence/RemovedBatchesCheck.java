package minibroker.idempotence;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.RandomCheck;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.random.RandomCalls;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(3)
@DisplayName("Forget what was removed")
class RemovedBatchesCheck {
    private static final long PRODUCER = 7;
    private static final int EPOCH = 2;

    private final ProducerEntry entry = new ProducerEntry(PRODUCER);

    /** Three batches of ten records, at the offsets 100, 110 and 120. */
    @BeforeEach
    void fill() {
        for (int i = 0; i < 3; i++) {
            entry.appended(SmallLog.batch(PRODUCER, EPOCH, 10 * i, 10, 100 + 10 * i));
        }
    }

    private void expectAnswer(int baseSequence, String expected, String suspicion) {
        var batch = SmallLog.batch(PRODUCER, EPOCH, baseSequence, 10, 200);
        expect("the answer to the batch %d to %d".formatted(baseSequence, baseSequence + 9), SmallLog.text(entry.admit(batch)))
            .toBe(expected, suspicion);
    }

    @Test
    @DisplayName("a batch that was removed is accepted again")
    @Must("removed")
    void removed() {
        entry.truncatedTo(110);
        expectAnswer(10, "accepted", "The records from offset 110 on were removed, so the log does not have this batch any "
            + "more. If you call it a duplicate, the producer gets an acknowledgement, and its readings are lost.");
    }

    @Test
    @DisplayName("the batches before that are still recognised")
    @Must("kept")
    void kept() {
        expect("truncatedTo(120)", entry.truncatedTo(120)).toBe(true, "The log still has the batches at 100 and 110.");
        expectAnswer(0, "a duplicate, stored at offset 100", "The log still has this batch, at offset 100.");
        expectAnswer(10, "a duplicate, stored at offset 110", "This batch ends before offset 120, so the log still has it.");
        expectAnswer(20, "accepted", "This batch began at offset 120, and was removed.");
    }

    @Test
    @DisplayName("if no batch is left, the result is false")
    @Must("none")
    void none() {
        expect("truncatedTo(100)", entry.truncatedTo(100)).toBe(false,
            "All batches that you remember were removed. The caller must know, because the log may have older ones.");
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.compare(RemovedBatchesCalls.class, 47);
    }
}
