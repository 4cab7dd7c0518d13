package minibroker.transaction;

import static brokerfromscratch.testkit.check.Expect.expect;
import static org.apache.kafka.common.protocol.Errors.INVALID_PRODUCER_EPOCH;
import static org.apache.kafka.common.protocol.Errors.NONE;
import static org.apache.kafka.common.protocol.Errors.TRANSACTION_COORDINATOR_FENCED;

import brokerfromscratch.testkit.check.Expect;
import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.RandomCheck;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.random.RandomCalls;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(2)
@DisplayName("Step 2: Reject a late marker")
class LateMarkerCheck {
    private static final long ID = 7;
    private static final long FAR = 3_000_000_000L;
    private static final PartitionTransactions.Producer OPEN = new PartitionTransactions.Producer(ID, (short) 3, 8, 9, FAR, 0);
    private static final PartitionTransactions.Producer ENDED = new PartitionTransactions.Producer(ID, (short) 3, 8, FAR, -1, 0);

    @Test
    @DisplayName("the marker of the open transaction is accepted")
    @Must("accepted")
    void accepted() {
        marker(OPEN, 4, 11, true).toBe(NONE, "With hasNextEpoch, the marker for the records of epoch 3 has epoch 4. And a new "
            + "coordinator completes what the old one has decided.");
        marker(OPEN, 4, 8, true)
            .ifGot(TRANSACTION_COORDINATOR_FENCED, "an equal epoch of the coordinator counts as old.")
            .toBe(NONE, "The log's last marker is from the same coordinator, and a coordinator sends many markers.");
        marker(OPEN, 3, 8, false).toBe(NONE, "Without hasNextEpoch, the marker has the same epoch as its records.");
    }

    @Test
    @DisplayName("a marker is accepted if no transaction is open")
    @Must("accepted")
    void nothingOpen() {
        marker(ENDED, 3, 9, true).toBe(NONE, "A new coordinator repeats the marker. Nothing is open, so it does no harm.");
        marker(new PartitionTransactions.Producer(ID, (short) -1, -1, -1, -1, -1), 0, 0, false)
            .toBe(NONE, "The producer has added this partition, and has not written to it.");
    }

    @Test
    @DisplayName("a marker with an older epoch of the producer is rejected")
    @Must("old-producer")
    void oldProducer() {
        for (var known : List.of(OPEN, ENDED)) {
            marker(known, 2, 8, false).toBe(INVALID_PRODUCER_EPOCH, "The log has epoch 3, so what epoch 2 wrote has ended.");
            marker(known, 2, 9, true).toBe(INVALID_PRODUCER_EPOCH, "The log has epoch 3, whichever coordinator sends this.");
        }
    }

    @Test
    @DisplayName("a marker that has the next epoch does not end a transaction of this epoch")
    @Must("old-transaction")
    void oldTransaction() {
        var why = "This marker ends the transaction of epoch 2. The open one is the next transaction, and is not decided yet.";
        marker(OPEN, 3, 8, true).toBe(INVALID_PRODUCER_EPOCH, why);
        marker(new PartitionTransactions.Producer(ID, (short) 3, -1, -1, 0, 0), 3, 8, true)
            .toBe(INVALID_PRODUCER_EPOCH, why + " It begins at offset 0.");
    }

    @Test
    @DisplayName("a marker from an earlier coordinator is rejected")
    @Must("old-coordinator")
    void oldCoordinator() {
        var why = "The sender of this marker has been replaced.";
        marker(OPEN, 3, 7, false).toBe(TRANSACTION_COORDINATOR_FENCED, why);
        marker(ENDED, 3, 7, false)
            .ifGot(NONE, "the coordinator's epoch is compared only while a transaction is open.")
            .toBe(TRANSACTION_COORDINATOR_FENCED, why);
        for (var known : List.of(OPEN, ENDED)) {
            marker(known, 4, 7, true)
                .ifGot(NONE, "a marker with the producer's next epoch is accepted before the coordinator's epoch is compared.")
                .toBe(TRANSACTION_COORDINATOR_FENCED, why);
        }
    }

    private static Expect<Errors> marker(PartitionTransactions.Producer known, int epoch, int coordinatorEpoch,
            boolean hasNextEpoch) {
        var what = "a marker with producer epoch %d, coordinator epoch %d, hasNextEpoch %b; the log has %d, %d, and %s".formatted(
            epoch, coordinatorEpoch, hasNextEpoch, known.epoch(), known.coordinatorEpoch(),
            known.firstOffset() < 0 ? "nothing open" : "an open transaction");
        return expect(what, known.markerError((short) epoch, coordinatorEpoch, hasNextEpoch));
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.compare(LateMarkerCalls.class);
    }
}
