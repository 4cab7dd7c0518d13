package minibroker.reconciliation;

import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Another answer: it first works out what the member may be reading, and then changes copies of the sets. */
public final class Reconciler {
    private Reconciler() {}

    public static Assignment next(Assignment current, Target target, Optional<Set<Partition>> reported,
            Predicate<Partition> hasOtherOwner) {
        var told = new TreeSet<>(current.assigned());
        told.addAll(current.revoking());
        var reading = reported.orElse(told);
        if (!Collections.disjoint(reading, current.revoking())) {
            return current;
        }
        var assigned = new TreeSet<>(current.assigned());
        var revoking = new TreeSet<>(current.assigned());
        assigned.retainAll(target.partitions());
        revoking.removeAll(target.partitions());
        if (!Collections.disjoint(reading, revoking)) {
            return new Assignment(current.epoch(), assigned, revoking);
        }
        for (var partition : target.partitions()) {
            if (!hasOtherOwner.test(partition)) {
                assigned.add(partition);
            }
        }
        return new Assignment(target.epoch(), assigned, Set.of());
    }
}
