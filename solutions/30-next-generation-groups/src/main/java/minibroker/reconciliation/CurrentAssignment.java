package minibroker.reconciliation;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The {@link Assignment} of a member, with as much of its history as fencing needs.
 *
 * @param previousEpoch the member's epoch before its last step
 * @param ownedSince    for each partition that it owns, the epoch in which it has received it
 * @param isWaiting     true if it has nothing to give up, but other members still own a part of its target
 */
record CurrentAssignment(Assignment assignment, int previousEpoch, Map<Partition, Integer> ownedSince, boolean isWaiting) {
    static final CurrentAssignment NONE = new CurrentAssignment(Assignment.NONE, 0, Map.of(), false);

    /** Returns an assignment without a history. */
    static CurrentAssignment of(Assignment assignment) {
        var since = new TreeMap<Partition, Integer>();
        assignment.assigned().forEach(each -> since.put(each, assignment.epoch()));
        assignment.revoking().forEach(each -> since.put(each, assignment.epoch()));
        return new CurrentAssignment(assignment, assignment.epoch(), since, false);
    }

    int epoch() {
        return assignment.epoch();
    }

    /** Returns whether the member has reached the target of this epoch. */
    boolean hasReached(int targetEpoch) {
        return epoch() == targetEpoch && assignment.revoking().isEmpty() && !isWaiting;
    }

    /** Returns the state after a step of the {@link Reconciler}. */
    CurrentAssignment then(Assignment next, Target target) {
        var since = new TreeMap<Partition, Integer>();
        next.assigned().forEach(each -> since.put(each, assignment.assigned().contains(each) ? since(each) : next.epoch()));
        next.revoking().forEach(each -> since.put(each, since(each)));
        return new CurrentAssignment(next, epoch(), since,
                next.revoking().isEmpty() && !next.assigned().containsAll(target.partitions()));
    }

    /** Returns the partitions that the member owns in this state, but not in the other one. */
    List<Partition> ownedExcept(CurrentAssignment other) {
        return ownedSince.keySet().stream().filter(each -> !other.ownedSince.containsKey(each)).toList();
    }

    int since(Partition partition) {
        return ownedSince.getOrDefault(partition, epoch());
    }

    /** Returns the state of a static member whose process has ended or just begun: it has nothing left to give up. */
    CurrentAssignment withoutProcess(int newEpoch) {
        var since = new TreeMap<Partition, Integer>();
        assignment.assigned().forEach(each -> since.put(each, newEpoch == Heartbeat.JOIN ? since(each) : 0));
        return new CurrentAssignment(new Assignment(newEpoch, assignment.assigned(), Set.of()), 0, since, isWaiting);
    }
}
