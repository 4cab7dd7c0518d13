package minibroker.reconciliation;

import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.protocol.Errors;

/**
 * Rejects the heartbeat of a member whose idea of its partitions may be wrong. After {@code FENCED_MEMBER_EPOCH}, a consumer
 * drops all its partitions and joins again. Kafka: {@code GroupMetadataManager.throwIfConsumerGroupMemberEpochIsInvalid}.
 */
public final class HeartbeatFencing {
    private HeartbeatFencing() {}

    /**
     * Returns {@code NONE} or {@code FENCED_MEMBER_EPOCH}. It is not called for a member that joins or leaves.
     *
     * @param previousEpoch the member's epoch before the coordinator last moved it
     * @param epoch         the epoch in the heartbeat
     * @param reported      the partitions that the member says it owns, if the heartbeat has a report
     */
    // tag::error[]
    public static Errors error(Assignment current, int previousEpoch, int epoch, Optional<Set<Partition>> reported) {
        // lesson::step2[todo="is it up to date, or has it only missed the last response?"]
        var missedOneResponse = epoch == previousEpoch && reported.filter(current.assigned()::containsAll).isPresent();
        return epoch == current.epoch() || missedOneResponse ? Errors.NONE : Errors.FENCED_MEMBER_EPOCH;
        // end::step2
    }
    // end::error[]
}
