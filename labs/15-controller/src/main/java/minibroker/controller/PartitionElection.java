package minibroker.controller;

import static minibroker.runtime.TodoError.todo;

import java.util.function.IntPredicate;
import minibroker.metadata.MetadataRecord.PartitionRecord;

/**
 * Decides which replica leads one partition, from nothing but its record and the brokers that are available.
 *
 * <pre>
 *   replicas [1, 2, 3]   isr [1, 2, 3]   leader 1
 *   1 fails:             isr [2, 3]      leader 2      the first replica that is in sync and available
 *   2 fails:             isr [3]         leader 3
 *   3 fails:             isr [3]         no leader     1 and 2 may lack records, so the partition waits for 3
 * </pre>
 *
 * <p><b>Invariant:</b> every in-sync replica has all committed records, and only an in-sync replica is elected. The exception is
 * an unclean election, which prefers a partition without some of its records to one that nobody can use.
 *
 * <p>Each method returns the state that the partition should have, or {@code now} if nothing changes. The leader epoch grows if
 * the leader changes, also to or from {@link LeaderElection#NOBODY}, and only then. Kafka: {@code PartitionChangeBuilder}.
 */
public final class PartitionElection {
    /**
     * Creates an election for any number of partitions.
     *
     * @param isAvailable is true for the id of a broker that is registered and not fenced
     */
    public PartitionElection(IntPredicate isAvailable) {
        throw todo("Lab 15, step 1: keep what you need in a field of your own");
    }

    /** Returns the in-sync replicas and the leader that fit the available brokers. This never loses a committed record. */
    public PartitionRecord clean(PartitionRecord now) {
        throw todo("Lab 15, step 1: which replicas are still in sync, and which of them leads?");
    }

    /** Returns the same as {@link #clean} if that finds a leader. Otherwise the first available replica leads, if any. */
    public PartitionRecord unclean(PartitionRecord now) {
        throw todo("Lab 15, step 1: when may a replica lead that lacks records? Which replicas are in sync with it?");
    }

    /** Returns the state in which the first replica leads, if it is available and no record is lost; otherwise {@code now}. */
    public PartitionRecord preferred(PartitionRecord now) {
        throw todo("Lab 15, step 1: may the first replica lead again?");
    }
}
