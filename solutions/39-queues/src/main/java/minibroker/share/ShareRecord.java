package minibroker.share;

import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import minibroker.reconciliation.Partition;

/** A record of a share group in {@code __consumer_offsets}. One whose value is null is a tombstone. */
sealed interface ShareRecord {
    Object value();

    /**
     * The version of a group's assignment.
     *
     * @param topicsHash changes when a subscribed topic is created or deleted, or gets more partitions
     */
    record Epoch(int number, long topicsHash) {}

    /** A member, and the topics to which it subscribes, sorted by name. */
    record Member(String rackId, String clientId, String clientHost, List<String> topics) {
        /** Returns this member with the values from a heartbeat. If its rack or its topics are null, the old ones are kept. */
        Member with(Member changes) {
            return new Member(changes.rackId == null ? rackId : changes.rackId, changes.clientId, changes.clientHost,
                    changes.topics == null ? topics : changes.topics);
        }

        Member withTopics(List<String> names) {
            return new Member(rackId, clientId, clientHost, names);
        }
    }

    /** The group exists as long as it has this record. */
    record EpochOf(Epoch value) implements ShareRecord {}

    record MemberOf(String memberId, Member value) implements ShareRecord {}

    record BeginningOf(String topic, Beginning value) implements ShareRecord {}

    /** @param epochs those of the log to which the offsets of the state refer, see {@link LeaderLog}; empty if unknown */
    record StateOf(Partition partition, StoredState value, NavigableMap<Integer, Long> epochs) implements ShareRecord {
        StateOf(Partition partition, StoredState value) {
            this(partition, value, Collections.emptyNavigableMap());
        }

        StateOf with(StoredState newValue) {
            return new StateOf(partition, newValue, epochs);
        }

        /** A state in the older format, without leader epochs, has only the epoch of the last leader, and 0 after a reset. */
        NavigableMap<Integer, Long> epochsOrGuess() {
            return !epochs.isEmpty() ? epochs : LeaderLog.upTo(value.leaderEpoch() > 0 ? value.leaderEpoch() : Integer.MAX_VALUE);
        }
    }
}
