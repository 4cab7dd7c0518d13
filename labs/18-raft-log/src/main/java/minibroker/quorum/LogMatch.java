package minibroker.quorum;

import static minibroker.runtime.TodoError.todo;

import minibroker.election.OffsetAndEpoch;

/**
 * The result of comparing the end of a follower's log with the leader's log. Two logs that have a record with the same offset and
 * epoch are equal up to it (section 5.3 of the Raft paper). Kafka: {@code ValidOffsetAndEpoch}.
 *
 * @param end depends on the {@link Kind}
 */
public record LogMatch(Kind kind, OffsetAndEpoch end) {
    /** What the follower must do. */
    public enum Kind {
        /** The leader has all records of the follower, and sends the next ones. {@code end} is not used. */
        MATCHING,
        /** The follower must truncate. {@code end} is the leader's last epoch up to the follower's, and where it ends there. */
        DIVERGING,
        /** The follower must load the snapshot that ends at {@code end}. */
        SNAPSHOT
    }

    public static LogMatch matching() {
        return new LogMatch(Kind.MATCHING, OffsetAndEpoch.NONE);
    }

    public static LogMatch diverging(OffsetAndEpoch epochEnd) {
        return new LogMatch(Kind.DIVERGING, epochEnd);
    }

    public static LogMatch snapshot(OffsetAndEpoch id) {
        return new LogMatch(Kind.SNAPSHOT, id);
    }

    /** Compares the leader's {@code log} with the log of a follower, which ends at {@code followerEnd}. Changes nothing. */
    public static LogMatch compare(ReplicatedLog log, OffsetAndEpoch followerEnd) {
        throw todo("Lab 18, step 2: can you still compare? If so, do you have the follower's last record?");
    }
}
