package minibroker.transaction;

import brokerfromscratch.testkit.random.OneOf;
import brokerfromscratch.testkit.random.UpTo;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;

/** The random calls of step 1. Each one begins with the result of the last one, and returns the error. */
public final class TransactionStateMachineCalls {
    private Transaction now;

    public TransactionStateMachineCalls(@UpTo(30_000) int epoch) {
        now = new Transaction(epoch, TransactionState.EMPTY, Set.of());
    }

    public Errors start() {
        return follow(TransactionStateMachine.start(now));
    }

    public Errors add(@OneOf({"current", "current", "older", "newer"}) String epoch,
            @OneOf({"0", "1", "01", ""}) String numbers) {
        return follow(TransactionStateMachine.add(now, epoch(epoch),
            numbers.chars().mapToObj(digit -> new TopicPartition("readings", digit - '0')).toList()));
    }

    public Errors end(@OneOf({"current", "current", "older", "newer"}) String epoch, boolean commit) {
        return follow(TransactionStateMachine.end(now, epoch(epoch), commit));
    }

    public void timedOut() {
        now = TransactionStateMachine.timedOut(now);
    }

    /** Does nothing unless the transaction is prepared. */
    public void markersWritten() {
        now = now.state().isPrepared() ? TransactionStateMachine.markersWritten(now) : now;
    }

    private int epoch(String which) {
        return now.epoch() + (which.equals("older") ? -1 : which.equals("newer") ? 1 : 0);
    }

    private Errors follow(Decision decision) {
        now = decision.next();
        return decision.error();
    }

    @Override
    public String toString() {
        var partitions = now.partitions().stream().map(String::valueOf).sorted().toList();
        return "epoch " + now.epoch() + " " + now.state() + " " + partitions;
    }
}
