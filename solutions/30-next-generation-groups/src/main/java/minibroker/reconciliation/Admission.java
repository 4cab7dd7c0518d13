package minibroker.reconciliation;

import java.util.Optional;
import java.util.TreeSet;
import minibroker.group.GroupMember;
import org.apache.kafka.common.protocol.Errors;

/** Decides whether a request comes from a member of the group, or from a client that may become one. */
final class Admission {
    private Admission() {}

    /** Returns {@code NONE} if the heartbeat may change the group. */
    static Errors error(ConsumerGroup group, Heartbeat heartbeat, int maxSize) {
        var memberId = heartbeat.memberId();
        var holder = heartbeat.isStatic() ? group.memberWithInstance(heartbeat.changes().instanceId()) : Optional.<String>empty();
        if (heartbeat.isJoining() && holder.isPresent()) {
            var hasStopped = group.current(holder.get()).epoch() == Heartbeat.LEAVE_FOR_A_WHILE;
            // A classic static member stops without telling the coordinator.
            return hasStopped || group.hasClassicMember(holder.get()) ? Errors.NONE : Errors.UNRELEASED_INSTANCE_ID;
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
        var error = memberError(group, memberId, heartbeat.changes().instanceId());
        var current = group.current(memberId);
        return error != Errors.NONE || heartbeat.isLeaving() ? error
                : HeartbeatFencing.error(current.assignment(), current.previousEpoch(), heartbeat.epoch(), heartbeat.reported());
    }

    /** Returns {@code NONE} if the group has this member, with this instance id if the request names one. */
    static Errors memberError(ConsumerGroup group, String memberId, String instanceIdOrNull) {
        if (instanceIdOrNull == null) {
            return group.members().containsKey(memberId) ? Errors.NONE : Errors.UNKNOWN_MEMBER_ID;
        }
        return group.memberWithInstance(instanceIdOrNull)
                .map(holder -> holder.equals(memberId) ? Errors.NONE : Errors.FENCED_INSTANCE_ID)
                .orElse(Errors.UNKNOWN_MEMBER_ID);
    }

    // ---- classic members ----

    /** The classic members need an assignor in common, because the group may become a classic one again. */
    static Errors joinError(ConsumerGroup group, GroupMember joining, int maxSize) {
        var instanceId = joining.groupInstanceId();
        var isKnown = group.members().containsKey(joining.memberId())
                || instanceId != null && group.memberWithInstance(instanceId).isPresent();
        if (!isKnown && group.members().size() >= maxSize) {
            return Errors.GROUP_MAX_SIZE_REACHED;
        }
        var common = new TreeSet<>(joining.protocols().keySet());
        group.members().values().stream().filter(Member::isClassic)
                .forEach(member -> common.retainAll(member.classic().protocols().keySet()));
        if (common.isEmpty() || !joining.protocolType().equals(ClassicMemberMetadata.PROTOCOL_TYPE)) {
            return Errors.INCONSISTENT_GROUP_PROTOCOL;
        }
        return instanceId == null || joining.memberId().isEmpty() ? Errors.NONE
                : memberError(group, joining.memberId(), instanceId);
    }

    /** Returns {@code NONE} if a Heartbeat or SyncGroup request comes from a classic member in its current epoch. */
    static Errors generationError(ConsumerGroup group, String memberId, String instanceIdOrNull, int generation) {
        var error = memberError(group, memberId, instanceIdOrNull);
        if (error != Errors.NONE) {
            return error;
        }
        if (!group.hasClassicMember(memberId)) {
            return Errors.UNKNOWN_MEMBER_ID;
        }
        return generation == group.current(memberId).epoch() ? Errors.NONE : Errors.ILLEGAL_GENERATION;
    }

    /** A member that must give up partitions is told so even if there is a newer target, because that step comes first. */
    static Errors syncError(ConsumerGroup group, String memberId, String instanceIdOrNull, int generation,
            String typeOrNull, String protocolOrNull) {
        var error = generationError(group, memberId, instanceIdOrNull, generation);
        if (error != Errors.NONE) {
            return error;
        }
        var protocols = group.members().get(memberId).classic().protocols();
        if (typeOrNull != null && !typeOrNull.equals(ClassicMemberMetadata.PROTOCOL_TYPE)
                || protocolOrNull != null && !protocols.containsKey(protocolOrNull)) {
            return Errors.INCONSISTENT_GROUP_PROTOCOL;
        }
        var current = group.current(memberId).assignment();
        return current.epoch() < group.targetEpoch() && current.revoking().isEmpty() ? Errors.REBALANCE_IN_PROGRESS : Errors.NONE;
    }
}
