package minibroker.reconciliation;

import java.util.List;
import java.util.Set;

/** One fact about a group, as it is stored in {@code __consumer_offsets}. A null value is a tombstone: it deletes the fact. */
sealed interface GroupRecord {
    Object value();

    /** Returns the group after this record. */
    ConsumerGroup applyTo(ConsumerGroup group);

    /**
     * The group has this epoch, which grows whenever it needs new targets.
     *
     * @param topicsHash of the subscribed topics and their sizes, so that a later coordinator also notices when they change
     */
    record GroupEpoch(Integer value, long topicsHash) implements GroupRecord {
        @Override
        public ConsumerGroup applyTo(ConsumerGroup group) {
            return group.withEpoch(value == null ? 0 : value, topicsHash);
        }
    }

    /** The targets were computed for this group epoch. */
    record TargetEpoch(Integer value) implements GroupRecord {
        @Override
        public ConsumerGroup applyTo(ConsumerGroup group) {
            return group.withTargetEpoch(value == null ? 0 : value);
        }
    }

    record MemberOf(String memberId, Member value) implements GroupRecord {
        @Override
        public ConsumerGroup applyTo(ConsumerGroup group) {
            return group.withMembership(group.membership().withMember(memberId, value));
        }
    }

    record TargetOf(String memberId, Set<Partition> value) implements GroupRecord {
        @Override
        public ConsumerGroup applyTo(ConsumerGroup group) {
            return group.withTarget(memberId, value);
        }
    }

    record AssignmentOf(String memberId, CurrentAssignment value) implements GroupRecord {
        @Override
        public ConsumerGroup applyTo(ConsumerGroup group) {
            return group.withAssignment(memberId, value);
        }
    }

    /** The regular expression selects the topics with these names, which are sorted. */
    record TopicsOf(String regex, List<String> value) implements GroupRecord {
        @Override
        public ConsumerGroup applyTo(ConsumerGroup group) {
            return group.withMembership(group.membership().withRegex(regex, value));
        }
    }
}
