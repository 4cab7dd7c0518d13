package minibroker.idempotence;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.RandomCheck;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.random.RandomCalls;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(1)
@DisplayName("Answer the next batch")
class ProducerBatchesCheck {
    private static final int EPOCH = 3;
    private static final int LARGEST = 2_147_483_647;
    private static final long FAR = 3_000_000_000L;                    // larger than an int
    private static final String ACCEPTED = "accepted";
    private static final String GAP = "OUT_OF_ORDER_SEQUENCE_NUMBER";

    private final ProducerBatches producer = new ProducerBatches(EPOCH);

    private static BatchMetadata batch(int baseSequence, int lastSequence, long baseOffset, long endOffset) {
        return new BatchMetadata(baseSequence, lastSequence, baseOffset, endOffset, -1);
    }

    /** Seven batches of ten records: 0 to 9 at offset 100, 10 to 19 at 120, and so on. Other producers write between them. */
    private void fill() {
        for (int i = 0; i < 7; i++) {
            producer.appended(batch(10 * i, 10 * i + 9, 100 + 20 * i, 110 + 20 * i));
        }
    }

    private void expectAnswer(int epoch, int baseSequence, int lastSequence, String expected, String suspicion) {
        expect("answerTo(%d, %d, %d)".formatted(epoch, baseSequence, lastSequence),
            SmallLog.text(producer.answerTo(epoch, baseSequence, lastSequence))).toBe(expected, suspicion);
    }

    @Test
    @DisplayName("the next batch is accepted, and a gap is an error")
    @Must("next")
    void next() {
        expectAnswer(EPOCH, 0, 9, ACCEPTED, "It is the first batch of this epoch, and begins with 0.");
        expectAnswer(EPOCH, 5, 9, GAP, "Nothing was written yet, so the batch with the numbers 0 to 4 is missing.");
        producer.appended(batch(0, 9, 100, 110));
        expectAnswer(EPOCH, 15, 19, GAP, "The log has 0 to 9. The batch with the numbers 10 to 14 is missing.");
        expectAnswer(EPOCH, 10, 14, ACCEPTED, "The log has 0 to 9, so 10 comes next.");
    }

    @Test
    @DisplayName("an answer changes nothing")
    @Must("next")
    void changesNothing() {
        expectAnswer(EPOCH, 0, 9, ACCEPTED, "It is the first batch of this epoch, and begins with 0.");
        expectAnswer(EPOCH, 0, 9, ACCEPTED,
            "The disk was full, so the batch was accepted, but not written. Only appended says that a batch is in the log.");
    }

    @Test
    @DisplayName("the first batch in the log can have any number")
    @Must("next")
    void continuesAnywhere() {
        producer.appended(batch(500, 509, FAR, FAR + 10));
        expectAnswer(EPOCH, 510, 510, ACCEPTED, "The older batches were deleted. The log has 500 to 509, so 510 comes next.");
        expectAnswer(EPOCH, 500, 509, "a duplicate, stored at offset 3000000000", "This batch is in the log.");
    }

    @Test
    @DisplayName("each of the last five batches is recognised")
    @Must("repeated")
    void repeated() {
        fill();
        for (int i = 6; i >= 2; i--) {
            expectAnswer(EPOCH, 10 * i, 10 * i + 9, "a duplicate, stored at offset " + (100 + 20 * i),
                "Seven batches are in the log, and this is one of the last five. The producer may send each of them again.");
        }
        expect("the first numbers of the remembered batches",
            producer.batches().stream().map(BatchMetadata::baseSequence).toList()).toBe(List.of(20, 30, 40, 50, 60),
                "Seven batches were written. The last five are remembered, the oldest one first.");
    }

    @Test
    @DisplayName("a batch that only begins with the same number is no repetition")
    @Must("repeated")
    void otherEnd() {
        fill();
        expectAnswer(EPOCH, 60, 64, GAP, "The log has a batch with 60 to 69. A repetition has the same first and last number.");
    }

    @Test
    @DisplayName("an older epoch is an error")
    @Must("epoch")
    void olderEpoch() {
        fill();
        expectAnswer(EPOCH - 1, 70, 79, "INVALID_PRODUCER_EPOCH", "The log has batches of epoch 3, and this one is of epoch 2.");
        expectAnswer(EPOCH - 1, 60, 69, "INVALID_PRODUCER_EPOCH",
            "The log has 60 to 69 of epoch 3. This batch has the same numbers, but it is of epoch 2.");
    }

    @Test
    @DisplayName("a newer epoch begins with 0")
    @Must("epoch")
    void newerEpoch() {
        producer.appended(batch(0, 9, 100, 110));
        expectAnswer(EPOCH + 1, 0, 9, ACCEPTED,
            "The log has 0 to 9 of epoch 3. This is another batch, because it is of epoch 4. If you call it a duplicate, it is "
                + "lost.");
        expectAnswer(EPOCH + 1, 10, 19, GAP, "The log has no batch of epoch 4, so 0 to 9 of this epoch are missing.");
    }

    @Test
    @DisplayName("after 2147483647 comes 0")
    @Must("wrap")
    void wrap() {
        producer.appended(batch(LARGEST - 9, LARGEST, 100, 110));
        expectAnswer(EPOCH, 0, 4, ACCEPTED, "The last number in the log is 2147483647, the largest int. After that comes 0.");
        producer.appended(batch(0, 4, 110, 115));
        expectAnswer(EPOCH, LARGEST - 9, LARGEST, "a duplicate, stored at offset 100",
            "This batch is in the log, before the last one.");
        expectAnswer(EPOCH, 5, 5, ACCEPTED, "The last number in the log is 4.");
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.compare(ProducerBatchesCalls.class, 200);
    }
}
