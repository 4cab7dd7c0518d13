package minibroker.reconciliation;

import java.util.Set;

/**
 * What the coordinator has told one member. The member counts as the owner of both sets, which cannot be changed.
 *
 * @param epoch    the member epoch: that of the last target for which the member has nothing left to give up
 * @param assigned the partitions that it may read
 * @param revoking the partitions that it was told to give up, and may still be reading
 */
public record Assignment(int epoch, Set<Partition> assigned, Set<Partition> revoking) {
    /** The assignment of a member that has just joined. */
    public static final Assignment NONE = new Assignment(0, Set.of(), Set.of());

    public Assignment {
        assigned = Partition.sorted(assigned);
        revoking = Partition.sorted(revoking);
    }

    /** Returns whether the partition is in one of the two sets. */
    public boolean owns(Partition partition) {
        return assigned.contains(partition) || revoking.contains(partition);
    }
}
