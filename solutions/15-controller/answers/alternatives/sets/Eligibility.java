package minibroker.controller;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import minibroker.metadata.Candidates;
import minibroker.metadata.LogEnd;
import minibroker.metadata.MetadataRecord.PartitionRecord;

/** Another design: one set of the replicas that are complete for certain, and a loop that tests each replica. */
public final class Eligibility {
    private final PartitionRecord now;
    private final Set<Integer> complete = new TreeSet<>();
    private final Set<Integer> doubtful = new TreeSet<>();

    public Eligibility(PartitionRecord now, Candidates candidates) {
        this.now = now;
        complete.addAll(now.isr());
        complete.addAll(candidates.eligible());
        doubtful.addAll(candidates.lastKnown());
    }

    public Candidates afterChange(List<Integer> isr, int minInSyncReplicas) {
        return isr.size() < minInSyncReplicas ? outside(isr) : Candidates.NONE;
    }

    public Candidates afterCrash(int broker) {
        if (complete.remove(broker)) {
            doubtful.add(broker);
        }
        return outside(now.isr().stream().filter(id -> id != broker).toList());
    }

    private Candidates outside(List<Integer> isr) {
        return new Candidates(complete.stream().filter(id -> !isr.contains(id)).toList(),
                doubtful.stream().filter(id -> !isr.contains(id)).toList());
    }

    public int leader(IntPredicate isAvailable, Map<Integer, LogEnd> logEnds) {
        for (int id : now.replicas()) {
            var mayLead = complete.contains(id) || complete.isEmpty() && doubtful.contains(id)
                    && doubtful.stream().allMatch(other -> isNotBehind(logEnds.get(id), logEnds.get(other)));
            if (mayLead && isAvailable.test(id)) {
                return id;
            }
        }
        return LeaderElection.NOBODY;
    }

    private static boolean isNotBehind(LogEnd own, LogEnd other) {
        return own != null && other != null
                && (own.epoch() > other.epoch() || own.epoch() == other.epoch() && own.offset() >= other.offset());
    }
}
