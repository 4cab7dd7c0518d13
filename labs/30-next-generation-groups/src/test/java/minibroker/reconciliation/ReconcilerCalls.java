package minibroker.reconciliation;

import brokerfromscratch.testkit.random.From;
import brokerfromscratch.testkit.random.OneOf;
import brokerfromscratch.testkit.random.UpTo;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** The random calls of step 1. A set of partitions is a text such as "02". Each heartbeat begins with the last result. */
public final class ReconcilerCalls {
    private Assignment current;
    private Target target;

    public ReconcilerCalls(@From(1) @UpTo(1_000_000) int epoch, @OneOf({"", "0", "012"}) String assigned) {
        current = new Assignment(epoch, Examples.of(assigned), Set.of());
        target = new Target(epoch, current.assigned());
    }

    public void target(@From(1) @UpTo(3) int epochsLater, @OneOf({"0", "", "01", "12", "23", "0123"}) String partitions) {
        target = new Target(target.epoch() + epochsLater, Examples.of(partitions));
    }

    /**
     * The member reports what it has of {@code report}, or nothing if that is null. No report names only some of the partitions
     * that the member must begin to give up, because it may then be told to give up either these or all.
     */
    public Assignment heartbeat(@OneOf({"null", "0123", "", "0", "01", "23"}) String report,
            @OneOf({"", "1", "3", "02"}) String ownedByOthers) {
        var own = Examples.both(current.assigned(), current.revoking());
        var reported = Optional.ofNullable(report).map(text -> those(Examples.of(text), own::contains));
        var lost = those(current.assigned(), partition -> !target.partitions().contains(partition));
        if (reported.isPresent() && !Collections.disjoint(reported.get(), lost)) {
            reported = Optional.of(Examples.both(reported.get(), lost));
        }
        current = Reconciler.next(current, target, reported,
            those(Examples.of(ownedByOthers), partition -> !own.contains(partition))::contains);
        return current;
    }

    private static Set<Partition> those(Set<Partition> partitions, Predicate<Partition> test) {
        return Partition.sorted(partitions.stream().filter(test).toList());
    }
}
