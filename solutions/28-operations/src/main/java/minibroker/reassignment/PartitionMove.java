package minibroker.reassignment;

import java.util.List;
import java.util.stream.Stream;
import minibroker.controller.LeaderElection;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataRecord.PartitionRecord;
import minibroker.metadata.MetadataRecord;

/**
 * Decides the steps by which one partition gets other replicas, from nothing but its metadata.
 *
 * <pre>
 *                   replicas     in sync      leader
 *   original        [1, 2]       [1, 2]       1
 *   start           [2, 3, 1]    [1, 2]       1        the target, followed by the replicas that will be removed
 *   3 catches up    [2, 3, 1]    [1, 2, 3]    1        as any follower does
 *   complete        [2, 3]       [2, 3]       2        1 deletes its log
 * </pre>
 *
 * <p><b>Invariant:</b> a move adds no replica to those in sync, and removes replicas only if one that is in sync remains. So
 * the leader always has all committed records.
 *
 * <p>Each method returns records that are committed together. Kafka: {@code PartitionReassignmentReplicas} and
 * {@code PartitionReassignmentRevert}.
 *
 * @param now  the state of the partition
 * @param plan its move; original and target are the current replicas if there is none
 */
record PartitionMove(PartitionRecord now, ReassignmentRecord plan, boolean isInProgress) {

    static PartitionMove of(MetadataImage image, PartitionRecord now) {
        var stored = Reassignments.in(image).find(now.topicId(), now.partition());
        var none = new ReassignmentRecord(now.topicId(), now.partition(), now.replicas(), now.replicas());
        return new PartitionMove(now, stored.orElse(none), stored.isPresent());
    }

    /** Returns the replicas of the target that the partition did not have before the move. */
    List<Integer> adding() {
        return without(plan.target(), plan.original());
    }

    /** Returns the replicas that are not in the target. */
    List<Integer> removing() {
        return without(now.replicas(), plan.target());
    }

    /** Starts a move, or gives the one in progress another target. A move that has nothing to wait for completes immediately. */
    List<MetadataRecord> start(List<Integer> target, int minInSyncReplicas) {
        if (target.equals(plan.target())) {
            return List.of();
        }
        var next = new ReassignmentRecord(now.topicId(), now.partition(), plan.original(), target);
        var move = new PartitionMove(now, next, isInProgress);
        if (move.canComplete(minInSyncReplicas)) {
            return move.complete();
        }
        return List.of(next, withReplicas(Stream.concat(target.stream(), move.removing().stream()).toList(), now.isr()));
    }

    /**
     * Returns true if the added replicas are in sync, and enough others for the partition to do without the removed ones.
     * Kafka does not wait for {@code minInSyncReplicas}, so a move can leave acknowledged records on a single broker.
     */
    boolean canComplete(int minInSyncReplicas) {
        var size = plan.target().size();
        var needed = size < plan.original().size() ? size : Math.min(minInSyncReplicas, size);
        return now.isr().containsAll(adding()) && (removing().isEmpty() || inSync(plan.target()).size() >= needed);
    }

    /** Ends the move at its target. Only if {@link #canComplete}. */
    List<MetadataRecord> complete() {
        return end(withReplicas(plan.target(), inSync(plan.target())));
    }

    /** Returns true if none of the original replicas is in sync. Kafka calls a cancellation unclean then. */
    boolean isCancelUnclean() {
        return inSync(plan.original()).isEmpty();
    }

    /**
     * Ends the move at the original replicas. If too few of them are in sync, an added replica may have a copy that the
     * minimum has counted. Then this is a move back, which removes that replica when the original ones have caught up.
     *
     * @param holders the replicas that are in sync, or candidates
     */
    List<MetadataRecord> cancel(List<Integer> holders, int minInSyncReplicas) {
        var original = plan.original();
        var isSafe = original.containsAll(holders) || inSync(original).size() >= Math.min(minInSyncReplicas, original.size());
        return isSafe ? end(withReplicas(original, inSync(original))) : start(original, minInSyncReplicas);
    }

    private List<MetadataRecord> end(PartitionRecord next) {
        return isInProgress ? List.of(plan.ended(), next) : List.of(next);
    }

    /**
     * Other replicas begin a new leader epoch, even if the leader stays. The leader then starts with the new list of followers,
     * and rejects a late Fetch of a replica that has deleted its log in the meantime.
     */
    private PartitionRecord withReplicas(List<Integer> replicas, List<Integer> isr) {
        var isOnlyReordered = replicas.size() == now.replicas().size() && replicas.containsAll(now.replicas());
        return new PartitionRecord(now.topicId(), now.partition(), replicas, isr, leaderAmong(replicas),
                now.leaderEpoch() + (isOnlyReordered ? 0 : 1), now.partitionEpoch() + 1);
    }

    /** While a partition has a leader, all its in-sync replicas are available. Without one, the controller elects it later. */
    private int leaderAmong(List<Integer> replicas) {
        if (now.leader() == LeaderElection.NOBODY || replicas.contains(now.leader())) {
            return now.leader();
        }
        return replicas.stream().filter(now.isr()::contains).findFirst().orElse(LeaderElection.NOBODY);
    }

    private List<Integer> inSync(List<Integer> replicas) {
        return now.isr().stream().filter(replicas::contains).toList();
    }

    private static List<Integer> without(List<Integer> replicas, List<Integer> others) {
        return replicas.stream().filter(replica -> !others.contains(replica)).toList();
    }
}
