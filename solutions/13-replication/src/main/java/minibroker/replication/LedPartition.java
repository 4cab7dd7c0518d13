package minibroker.replication;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import minibroker.metadata.MetadataRecord.PartitionRecord;

/**
 * A partition in one leader epoch, on the broker that leads it. {@link InSyncReplicas} decides what is committed and who is in
 * sync. This class adds what it needs for that: time, restarts of followers, and the beginning of the epoch.
 *
 * <p>A state machine: the time is an argument, in milliseconds of a clock that does not jump. Kafka: {@code Partition} and
 * {@code Replica}.
 */
final class LedPartition {
    /** What else the Fetch requests of a follower show. */
    private static final class Follower {
        final FollowerLag lag;
        long brokerEpoch = -1;
        long logStartOffset = -1;

        Follower(FollowerLag lag) {
            this.lag = lag;
        }
    }

    private final int leaderEpoch;
    private final InSyncReplicas inSync;
    private final Map<Integer, Follower> followers = new TreeMap<>();
    private List<Integer> isr;                                             // committed
    private long epochStartOffset = Long.MAX_VALUE;                        // of the leader's log; unknown until it is open

    LedPartition(PartitionRecord partition, long nowMs) {
        leaderEpoch = partition.leaderEpoch();
        isr = partition.isr();
        inSync = new InSyncReplicas(partition.leader(), sorted(isr));
        partition.replicas().stream().filter(replica -> replica != partition.leader())
                .forEach(replica -> followers.put(replica, new Follower(new FollowerLag(nowMs))));
    }

    int leaderEpoch() {
        return leaderEpoch;
    }

    /** Returns the committed in-sync replicas. */
    List<Integer> isr() {
        return isr;
    }

    /** Returns true if {@code minInSyncReplicas} are in sync, or all replicas if there are fewer. */
    boolean hasAtLeast(int minInSyncReplicas) {
        return isr.size() >= Math.min(minInSyncReplicas, followers.size() + 1);
    }

    /** The in-sync replicas have changed in the metadata. */
    void isrChanged(List<Integer> committed) {
        isr = committed;
        inSync.changed(sorted(committed));
    }

    /** A follower has fetched from {@code fetchOffset}, so it has all records before that. */
    void fetched(int replica, long brokerEpoch, long fetchOffset, long logStartOffset, long leaderEndOffset, long nowMs) {
        var follower = followers.get(replica);
        if (follower != null) {
            follower.lag.fetched(fetchOffset, leaderEndOffset, nowMs);
            follower.brokerEpoch = brokerEpoch;
            follower.logStartOffset = logStartOffset;
            inSync.fetched(replica, fetchOffset);
        }
    }

    /**
     * Returns how far the high watermark may advance: to the offset before which every in-sync replica has all records. It stays
     * where it is, so the result is 0, while fewer than {@code minInSyncReplicas} are in sync. First called before the leader
     * writes any records.
     */
    long highWatermark(long leaderEndOffset, int minInSyncReplicas) {
        epochStartOffset = Math.min(epochStartOffset, leaderEndOffset);
        var onAllInSync = inSync.highWatermark(leaderEndOffset);
        return hasAtLeast(minInSyncReplicas) ? onAllInSync : 0;
    }

    /**
     * Returns true if records of earlier leaders may be committed that are not before {@code highWatermark}. A new leader learns
     * the high watermark of the old one only when its followers fetch.
     */
    boolean isBehindEarlierLeaders(long highWatermark) {
        return highWatermark < epochStartOffset;
    }

    /** Returns true if none of the {@code awaited} followers has records before {@code offset}. */
    boolean haveDeletedBefore(long offset, IntPredicate awaited) {
        return followers.keySet().stream().filter(awaited::test).allMatch(replica -> hasDeletedBefore(replica, offset));
    }

    /** Returns true if this follower has reported a log start of at least {@code offset}. */
    boolean hasDeletedBefore(int replica, long offset) {
        return followers.get(replica).logStartOffset >= offset;
    }

    /**
     * Returns the offset before which a replica must have all records to be added. Committed records are before the high
     * watermark, but also before {@code epochStartOffset}, because a new leader does not know the old high watermark exactly.
     */
    long requiredOffset(long highWatermark) {
        return Math.max(highWatermark, epochStartOffset);
    }

    /** Returns true if an in-sync replica has been behind for more than {@code maxLagMs}. */
    boolean isLagging(int replica, long leaderEndOffset, long nowMs, long maxLagMs) {
        var follower = followers.get(replica);
        return follower != null && follower.lag.isTooLong(leaderEndOffset, nowMs, maxLagMs);
    }

    /** Returns true if the last Fetch of this replica came from the process with this epoch. */
    boolean hasFetched(int replica, long brokerEpoch) {
        return followers.containsKey(replica) && followers.get(replica).brokerEpoch == brokerEpoch;
    }

    /**
     * Returns the in-sync replicas that the leader proposes: the current ones first, in their order.
     *
     * @param lagging   tells whether an in-sync replica is removed
     * @param available tells whether another replica can be added, if it has the records
     */
    List<Integer> propose(long highWatermark, IntPredicate lagging, IntPredicate available) {
        var excluded = followers.keySet().stream()
                .filter(replica -> isr.contains(replica) ? lagging.test(replica) : !available.test(replica)).toList();
        var proposed = inSync.propose(sorted(excluded), requiredOffset(highWatermark));
        var inOrder = new ArrayList<>(isr);
        followers.keySet().stream().filter(replica -> !isr.contains(replica)).forEach(inOrder::add);
        inOrder.removeIf(replica -> !proposed.contains(replica));
        return inOrder;
    }

    /** The proposal was committed, and {@link #isrChanged} was called, or it will never be committed. */
    void proposalAnswered() {
        inSync.changed(sorted(isr));
    }

    private static Set<Integer> sorted(Collection<Integer> replicas) {
        return Collections.unmodifiableSet(new TreeSet<>(replicas));
    }
}
