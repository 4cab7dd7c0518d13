package minibroker.controller;

import java.util.List;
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
    // lesson-member::step1[]
    private final IntPredicate isAvailable;

    // end::step1
    /**
     * Creates an election for any number of partitions.
     *
     * @param isAvailable is true for the id of a broker that is registered and not fenced
     */
    public PartitionElection(IntPredicate isAvailable) {
        // lesson::step1[todo="keep what you need in a field of your own"]
        this.isAvailable = isAvailable;
        // end::step1
    }

    /** Returns the in-sync replicas and the leader that fit the available brokers. This never loses a committed record. */
    // tag::clean[]
    public PartitionRecord clean(PartitionRecord now) {
        // lesson::step1[todo="which replicas are still in sync, and which of them leads?"]
        var candidates = now.isr().stream().filter(isAvailable::test).toList();
        var isr = candidates.isEmpty() ? now.isr() : candidates;
        var leader = candidates.contains(now.leader())
                ? now.leader() : first(now.replicas(), candidates::contains);
        if (leader != now.leader()) {
            return now.withLeader(leader, isr);
        }
        return isr.equals(now.isr()) ? now : now.withIsr(isr);
        // end::step1
    }
    // end::clean[]

    /** Returns the same as {@link #clean} if that finds a leader. Otherwise the first available replica leads, if any. */
    // tag::unclean[]
    public PartitionRecord unclean(PartitionRecord now) {
        // lesson::step1[todo="when may a replica lead that lacks records? Which replicas are in sync with it?"]
        var clean = clean(now);
        var any = first(now.replicas(), isAvailable);
        var isNeeded = clean.leader() == LeaderElection.NOBODY && any != LeaderElection.NOBODY;
        return isNeeded ? now.withLeader(any, List.of(any)) : clean;
        // end::step1
    }
    // end::unclean[]

    /** Returns the state in which the first replica leads, if it is available and no record is lost; otherwise {@code now}. */
    public PartitionRecord preferred(PartitionRecord now) {
        // lesson::step1[todo="may the first replica lead again?"]
        int first = now.replicas().get(0);
        var canLead = first != now.leader() && now.isr().contains(first) && isAvailable.test(first);
        return canLead ? now.withLeader(first, now.isr()) : now;
        // end::step1
    }
    // lesson-member::step1[]

    private static int first(List<Integer> replicas, IntPredicate accepts) {
        return replicas.stream().filter(accepts::test).findFirst().orElse(LeaderElection.NOBODY);
    }
    // end::step1
}
