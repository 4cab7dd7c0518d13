package minibroker.controller;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import minibroker.metadata.MetadataRecord.PartitionRecord;

/** Keeps the in-sync replicas in the order of the replicas. An unclean election follows a clean one, and may skip an epoch. */
public final class PartitionElection {
    private final IntPredicate alive;

    public PartitionElection(IntPredicate isAvailable) {
        alive = isAvailable;
    }

    public PartitionRecord clean(PartitionRecord now) {
        var isr = new ArrayList<>(now.replicas());
        isr.removeIf(id -> !alive.test(id) || !now.isr().contains(id));
        if (isr.isEmpty()) {
            return now.leader() == LeaderElection.NOBODY ? now : now.withLeader(LeaderElection.NOBODY, now.isr());
        }
        if (!alive.test(now.leader())) {
            return now.withLeader(isr.get(0), isr);
        }
        return isr.size() == now.isr().size() ? now : now.withIsr(isr);
    }

    public PartitionRecord unclean(PartitionRecord now) {
        var next = clean(now);
        for (int id : now.replicas()) {
            if (next.leader() == LeaderElection.NOBODY && alive.test(id)) {
                next = next.withLeader(id, List.of(id));
            }
        }
        return next;
    }

    public PartitionRecord preferred(PartitionRecord now) {
        int id = now.replicas().get(0);
        return id == now.leader() || !alive.test(id) || !now.isr().contains(id) ? now : now.withLeader(id, now.isr());
    }
}
