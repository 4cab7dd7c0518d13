package minibroker.reconciliation;

import java.util.Optional;
import org.apache.kafka.common.protocol.Errors;

/** Decides whether a heartbeat comes from a member of the group, or from a client that may become one. */
final class Admission {
    private Admission() {}

    /** Returns {@code NONE} if the heartbeat may change the group. */
    static Errors error(ConsumerGroup group, Heartbeat heartbeat, int maxSize) {
        var memberId = heartbeat.memberId();
        var holder = heartbeat.isStatic() ? group.memberWithInstance(heartbeat.changes().instanceId()) : Optional.<String>empty();
        if (heartbeat.isJoining() && holder.isPresent()) {
            var hasStopped = group.current(holder.get()).epoch() == Heartbeat.LEAVE_FOR_A_WHILE;
            return hasStopped ? Errors.NONE : Errors.UNRELEASED_INSTANCE_ID;
        }
        var isMember = group.members().containsKey(memberId);
        if (!isMember && holder.isEmpty() && !heartbeat.isLeaving() && group.members().size() >= maxSize) {
            return Errors.GROUP_MAX_SIZE_REACHED;
        }
        if (heartbeat.isJoining()) {
            return Errors.NONE;
        }
        if (!group.exists()) {
            return Errors.GROUP_ID_NOT_FOUND;
        }
        if (holder.isPresent() && !holder.get().equals(memberId)) {
            return Errors.FENCED_INSTANCE_ID;
        }
        if (!isMember || heartbeat.isStatic() && holder.isEmpty()) {
            return Errors.UNKNOWN_MEMBER_ID;
        }
        var current = group.current(memberId);
        return heartbeat.isLeaving() ? Errors.NONE
                : HeartbeatFencing.error(current.assignment(), current.previousEpoch(), heartbeat.epoch(), heartbeat.reported());
    }
}
