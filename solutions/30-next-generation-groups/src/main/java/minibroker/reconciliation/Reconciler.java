package minibroker.reconciliation;

import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Moves one member towards its target, by one step for each heartbeat.
 *
 * <p><b>Invariant:</b> no partition has two owners. A member owns a partition from the response that assigns it until the
 * heartbeat that reports it as given up. Kafka: {@code CurrentAssignmentBuilder}.
 */
public final class Reconciler {
    private Reconciler() {}

    /**
     * Returns the assignment of a member after one of its heartbeats. It equals {@code current} if nothing can change yet.
     *
     * @param current       what the coordinator has told the member so far
     * @param target        the newest target of the member; it can change between any two heartbeats
     * @param reported      the partitions that the member says it owns. Without a report, it may own all it was ever told
     * @param hasOtherOwner whether another member owns a partition
     */
    // tag::next[]
    public static Assignment next(Assignment current, Target target, Optional<Set<Partition>> reported,
            Predicate<Partition> hasOtherOwner) {
        // lesson::step1[todo="what must the member give up, and what can it get?"]
        if (mayOwnAny(reported, current.revoking())) {
            return current;
        }
        var kept = those(current.assigned(), target.partitions()::contains);
        var lost = those(current.assigned(), partition -> !kept.contains(partition));
        if (mayOwnAny(reported, lost)) {
            return new Assignment(current.epoch(), kept, lost);
        }
        return new Assignment(target.epoch(), those(target.partitions(), hasOtherOwner.negate()), Set.of());
        // end::step1
    }
    // end::next[]
    // lesson-member::step1[]

    // tag::may-own[]
    private static boolean mayOwnAny(Optional<Set<Partition>> reported, Set<Partition> partitions) {
        return partitions.stream().anyMatch(reported.orElse(partitions)::contains);
    }
    // end::may-own[]

    private static Set<Partition> those(Set<Partition> partitions, Predicate<Partition> test) {
        return new TreeSet<>(partitions.stream().filter(test).toList());
    }
    // end::step1
}
