package minibroker.group;

import minibroker.group.GroupMetadata.State;
import org.apache.kafka.common.protocol.Errors;

/**
 * Rejects requests of members that have missed a rebalance. Such a member still believes that it owns its old partitions, and
 * another member reads them already.
 *
 * <p>The client reacts to the error code: after {@code UNKNOWN_MEMBER_ID} it joins as a new member, after the other two it joins
 * again with its old id. Kafka: {@code ClassicGroup.validateOffsetCommit}, {@code GroupMetadataManager}.
 */
final class Fencing {
    private Fencing() {}

    /** Returns the error code for a Heartbeat or SyncGroup request; {@code NONE} if the member may go on. */
    static Errors requestError(GroupMetadata group, String memberId, int generation) {
        // lesson::step3[todo="is it a member, of this generation, and need it not join again?"]
        var error = memberError(group, memberId, generation);
        return error == Errors.NONE && group.state() == State.PREPARING_REBALANCE ? Errors.REBALANCE_IN_PROGRESS : error;
        // end::step3
    }

    /**
     * Returns the error code for an OffsetCommit request. A member commits what it has read before it gives up its partitions, so
     * it may do so until the next generation begins. After that, it must first receive its new partitions.
     */
    static Errors commitError(GroupMetadata group, String memberId, int generation) {
        // lesson::step3[todo="in which state does a member of this generation have no partitions?"]
        var error = memberError(group, memberId, generation);
        return error == Errors.NONE && group.state() == State.COMPLETING_REBALANCE ? Errors.REBALANCE_IN_PROGRESS : error;
        // end::step3
    }
    // lesson-member::step3[]

    // tag::member[]
    private static Errors memberError(GroupMetadata group, String memberId, int generation) {
        if (!group.members().containsKey(memberId)) {
            return Errors.UNKNOWN_MEMBER_ID;
        }
        return generation == group.generation() ? Errors.NONE : Errors.ILLEGAL_GENERATION;
    }
    // end::member[]
    // end::step3
}
