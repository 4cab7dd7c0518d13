package ownbroker.checks.rules;

import java.io.IOException;
import java.util.Collection;
import java.util.Optional;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("33")
@DisplayName("Lab 33, step 3: Sequences.originalOf and requireNext")
class SequencesTest extends Scenario {
    private static final Batches.Producer PRODUCER = new Batches.Producer(7, (short) 0);

    private Yours sequences;
    private long endOffset = 100;

    @BeforeEach
    void start() {
        sequences = Yours.create("Sequences");
    }

    @Test
    @Order(1)
    @Tag("33-original")
    @DisplayName("each batch that comes again is matched with its stored copy")
    void retries() {
        store(0, 3);
        store(3, 2);
        store(5, 5);
        store(10, 2);
        tell("No response reaches the producer.");
        expectOriginal(batch(10, 2), "the batch at offset 110", "The producer needs the offset of the stored copy.");
        expectOriginal(batch(0, 3), "the batch at offset 100", "A producer resends all its unanswered batches.");
        expectOriginal(batch(3, 2), "the batch at offset 103", "A producer resends all its unanswered batches.");
        expectOriginal(batch(3, 2), "the batch at offset 103", "The second response can be lost, too.");
    }

    @Test
    @Order(2)
    @Tag("33-original")
    @DisplayName("a new batch is no retry, even with the same readings")
    void newBatches() {
        expectOriginal(batch(0, 2), "none", "Nothing is stored yet.");
        store(0, 2);
        expectOriginal(batch(2, 2), "none", "A container can report the same temperature twice. You would drop these records.");
    }

    @Test
    @Order(3)
    @Tag("33-original")
    @DisplayName("a batch with more or fewer records is no retry")
    void changedBatches() {
        store(0, 3);
        expectOriginal(batch(0, 4), "none", "You would acknowledge a record that you haven't stored.");
        expectOriginal(batch(0, 2), "none", "No stored batch has exactly these records.");
        expectOriginal(batch(1, 2), "none", "No stored batch has exactly these records, so the offset would be wrong.");
    }

    @Test
    @Order(4)
    @Tag("33-require-next")
    @DisplayName("a batch that continues its producer's records is accepted")
    void next() {
        expectAccepted(batch(0, 3), true, "This is how every producer begins.");
        store(0, 3);
        expectAccepted(batch(3, 2), true, "It follows the stored records directly.");
        store(3, 2);
        expectAccepted(batch(5, 1), true, "It follows the newest stored record directly.");
    }

    @Test
    @Order(5)
    @Tag("33-require-next")
    @DisplayName("a batch is refused if an earlier one is missing, even the very first")
    void gap() {
        expectAccepted(batch(3, 2), false, "This producer's first records are missing. They would end up after these.");
        admit(0, 3);
        expectAccepted(batch(4, 1), false, "The record with the number 3 is missing. It would end up after this one.");
    }

    @Test
    @Order(6)
    @Tag("33-require-next")
    @DisplayName("a retry that is too old to be recognised is refused")
    void forgotten() {
        for (int sequence = 0; sequence < 6; sequence++) {
            admit(sequence, 1);
        }
        expectAccepted(batch(0, 1), false, "The queue has dropped it, but the partition hasn't. It would be there twice.");
    }

    @Test
    @Order(7)
    @Tag("33-require-next")
    @DisplayName("a producer can go on after the largest int")
    void wrapsAround() {
        admit(0, Integer.MAX_VALUE - 1);
        admit(Integer.MAX_VALUE - 1, 2);
        expectAccepted(batch(0, 1), true, "After the largest int, a producer continues at 0.");
        store(0, 1);
        expectAccepted(batch(1, 1), true, "The newest batch isn't always the one with the highest number.");
    }

    @Test
    @Order(8)
    @Tag("33-require-next")
    @DisplayName("a producer without an id is never refused")
    void withoutId() {
        tell("A batch without a producer id arrives. Its sequence number is -1.");
        var batch = Batches.viewOf(Batches.plain(0, 1, 5));
        expect("the error", Errors.NONE, errorOf(() -> sequences.call("requireNext", batch)),
            "A producer with enable.idempotence=false doesn't number its records.");
    }

    @Test
    @Order(9)
    @Tag("33-original")
    @DisplayName("exactly the retries are recognised, in generated situations")
    void generatedRetries() throws IOException {
        new SequenceSituations(this, "originalOf").play();
    }

    @Test
    @Order(10)
    @Tag("33-require-next")
    @DisplayName("exactly the batches in order are accepted, in generated situations")
    void generatedOrders() throws IOException {
        new SequenceSituations(this, "requireNext").play();
    }

    /** Stores a batch that is next, and asks first, as {@code Partition.append} does. */
    private void admit(int firstSequence, int count) {
        expectAccepted(batch(firstSequence, count), true, "It continues its producer's records.");
        store(firstSequence, count);
    }

    private void store(int firstSequence, int count) {
        var batch = batch(endOffset, firstSequence, count);
        tell("The partition stores the sequence numbers %s at offset %d.", numbersOf(batch), endOffset);
        sequences.call("remember", batch);
        endOffset += count;
    }

    private void expectOriginal(RecordBatch batch, String expected, String why) {
        tell("A batch with the numbers %s arrives.", numbersOf(batch));
        var original = (Optional<?>) sequences.call("originalOf", batch);
        expect("its original", expected, original == null ? null
            : original.map(each -> "the batch at offset " + ((RecordBatch) each).baseOffset()).orElse("none"), why);
    }

    private void expectAccepted(RecordBatch batch, boolean isAccepted, String why) {
        tell("A batch with the numbers %s arrives.", numbersOf(batch));
        var before = remembered(batch);
        expect("the error", isAccepted ? Errors.NONE : Errors.OUT_OF_ORDER_SEQUENCE_NUMBER,
            errorOf(() -> sequences.call("requireNext", batch)), why);
        expect("the number of remembered batches", before, remembered(batch), "Only remember may change the queue.");
    }

    private int remembered(RecordBatch batch) {
        return ((Collection<?>) sequences.call("fromSameProducer", batch)).size();
    }

    private static String numbersOf(RecordBatch batch) {
        return batch.baseSequence() + " to " + batch.lastSequence();
    }

    /** Returns a batch as a producer sends it, with the offset 0. */
    private static RecordBatch batch(int firstSequence, int count) {
        return batch(0, firstSequence, count);
    }

    private static RecordBatch batch(long offset, int firstSequence, int count) {
        return Batches.viewOf(Batches.of(offset, PRODUCER, firstSequence, count, 5, Compression.NONE));
    }
}
