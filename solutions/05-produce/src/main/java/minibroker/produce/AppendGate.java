package minibroker.produce;

import java.util.function.Consumer;
import minibroker.log.AppendOrigin;
import minibroker.record.BatchHeader;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;

/**
 * Decides whether a batch may be appended to a partition that this broker leads. It is asked before anything is written, and
 * may answer in a later turn. Lab 13 counts the in-sync replicas here, lab 21 asks the transaction coordinator.
 */
public interface AppendGate {
    /** Admits every batch. */
    AppendGate OPEN = (partition, batch, origin, acks, then) -> then.accept(Errors.NONE);

    /**
     * Calls {@code then} exactly once. If the origin is COORDINATOR, this must happen in the same turn, because the next decision
     * of the coordinator depends on the records of this one.
     */
    void admit(TopicIdPartition partition, BatchHeader batch, AppendOrigin origin, short acks, Consumer<Errors> then);

    /** Returns a gate that admits a batch if both do. The other one is asked only if this one admits it. */
    default AppendGate and(AppendGate other) {
        return (partition, batch, origin, acks, then) -> admit(partition, batch, origin, acks, error -> {
            if (error == Errors.NONE) {
                other.admit(partition, batch, origin, acks, then);
            } else {
                then.accept(error);
            }
        });
    }
}
