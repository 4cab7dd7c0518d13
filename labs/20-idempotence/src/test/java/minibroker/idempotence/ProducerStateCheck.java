package minibroker.idempotence;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.RandomCheck;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.random.RandomCalls;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(2)
@DisplayName("Read it from the log")
class ProducerStateCheck {
    private static final long TRUCK = 7;
    private static final long SHIP = 3_000_000_000L;                   // larger than an int
    private static final String ACCEPTED = "accepted";

    private final SmallLog log = new SmallLog();

    private static void expectAnswer(String what, String answer, String expected, String suspicion) {
        expect("the answer to " + what, answer).toBe(expected, suspicion);
    }

    @Test
    @DisplayName("each producer has its own numbers")
    @Must("ask")
    void twoProducers() {
        log.send(TRUCK, 0, 0, 10);
        expectAnswer("the first batch of another producer", log.send(SHIP, 0, 0, 10), ACCEPTED,
            "Both producers begin with the number 0. Each producer id needs a ProducerEntry of its own.");
        expectAnswer("the same batch of the first producer", log.send(TRUCK, 0, 0, 10), "a duplicate, stored at offset 0",
            "The first producer has sent its batch again. It is in the log, at offset 0.");
        expectAnswer("a batch after a gap", log.send(SHIP, 0, 20, 10), "OUT_OF_ORDER_SEQUENCE_NUMBER",
            "The log has 0 to 9 of this producer, so 10 to 19 are missing.");
    }

    @Test
    @DisplayName("an unknown producer may begin with any number")
    @Must("ask")
    void unknownProducer() {
        expectAnswer("a batch of an unknown producer", log.send(TRUCK, 2, 500, 10), ACCEPTED,
            "Its older batches were deleted, because the topic keeps its records only for some days. The producer did nothing "
                + "wrong.");
    }

    @Test
    @DisplayName("batches without an id, and those of the broker itself, are accepted")
    @Must("ask")
    void notChecked() {
        log.send(-1, -1, -1, 1);
        expectAnswer("a second batch without a producer id", log.send(-1, -1, -1, 1), ACCEPTED,
            "This producer has no id, and does not number its batches (enable.idempotence=false).");
        log.send(TRUCK, 0, 0, 1);
        expectAnswer("a batch that the broker itself writes", log.sendFromBroker(TRUCK, 0, -1, 1), ACCEPTED,
            "Its origin is not CLIENT. Only clients number their batches.");
    }

    @Test
    @DisplayName("a batch is remembered when it is in the log, and not before")
    @Must("log")
    void fullDisk() {
        log.send(TRUCK, 0, 0, 10);
        log.sendToFullDisk(TRUCK, 0, 10, 10);
        expectAnswer("a batch that the disk had rejected", log.send(TRUCK, 0, 10, 10), ACCEPTED,
            "The disk was full when it came first, so the log does not have it. admit must not change anything.");
    }

    @Test
    @DisplayName("a repetition is recognised after a restart")
    @Must("log")
    void restart() {
        log.send(TRUCK, 0, 0, 10);
        log.send(SHIP, 0, 0, 5);
        log.restart();
        expectAnswer("a batch that was written before the restart", log.send(TRUCK, 0, 0, 10), "a duplicate, stored at offset 0",
            "After a start, appended is called for each batch in the log. What you need to know must come from there.");
        expectAnswer("the next batch", log.send(SHIP, 0, 5, 5), ACCEPTED, "The log has 0 to 4 of this producer.");
    }

    @Test
    @DisplayName("a repetition is recognised by a follower that becomes the leader")
    @Must("log")
    void newLeader() {
        log.copy(TRUCK, 0, 0, 10);
        log.copy(TRUCK, 0, 10, 10);
        expectAnswer("a batch that the old leader had written", log.send(TRUCK, 0, 0, 10), "a duplicate, stored at offset 0",
            "This broker has copied the batch from the old leader. For a copied batch, only appended is called.");
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.compare(ProducerStateCalls.class, 60);
    }
}
