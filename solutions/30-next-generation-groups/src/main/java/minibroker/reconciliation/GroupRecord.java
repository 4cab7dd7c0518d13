package minibroker.reconciliation;

import java.util.Set;

/** One fact about a group, as it is stored in {@code __consumer_offsets}. A null value is a tombstone: it deletes the fact. */
sealed interface GroupRecord {
    Object value();

    /**
     * The group has this epoch, which grows whenever it needs new targets.
     *
     * @param topicsHash of the subscribed topics and their sizes, so that a later coordinator also notices when they change
     */
    record GroupEpoch(Integer value, long topicsHash) implements GroupRecord {}

    /** The targets were computed for this group epoch. */
    record TargetEpoch(Integer value) implements GroupRecord {}

    record MemberOf(String memberId, Member value) implements GroupRecord {}

    record TargetOf(String memberId, Set<Partition> value) implements GroupRecord {}

    record AssignmentOf(String memberId, CurrentAssignment value) implements GroupRecord {}

    /** The regular expression selects the topics with these names. */
    record TopicsOf(String regex, Set<String> value) implements GroupRecord {}
}
