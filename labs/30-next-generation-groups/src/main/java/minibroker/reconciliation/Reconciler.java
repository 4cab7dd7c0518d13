package minibroker.reconciliation;

import static minibroker.runtime.TodoError.todo;

import java.util.Optional;
import java.util.Set;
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
    public static Assignment next(Assignment current, Target target, Optional<Set<Partition>> reported,
            Predicate<Partition> hasOtherOwner) {
        throw todo("Lab 30, step 1: what must the member give up, and what can it get?");
    }
}
