package minibroker.reconciliation;

import java.util.Set;

/**
 * The partitions that one member shall have in the end. The targets of one epoch do not overlap.
 *
 * @param epoch the group epoch for which the assignor has chosen them
 */
public record Target(int epoch, Set<Partition> partitions) {
    public Target {
        partitions = Partition.sorted(partitions);
    }
}
