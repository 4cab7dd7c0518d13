package minibroker.replication;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import minibroker.fetch.FollowerProgress;
import minibroker.log.AppendOrigin;
import minibroker.log.PartitionLog;
import minibroker.metadata.ClusterMetadata;
import minibroker.metadata.EligibleReplicas;
import minibroker.metadata.LeaderListener;
import minibroker.metadata.MetadataChange;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataRecord;
import minibroker.produce.AppendGate;
import minibroker.produce.HighWatermarkRule;
import minibroker.produce.Partitions;
import minibroker.record.BatchHeader;
import minibroker.runtime.Clock;
import minibroker.runtime.EventLoop;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;

/**
 * Connects the partitions that this broker leads, each a {@link LedPartition}, with the rest of the broker.
 *
 * <pre>
 *   Fetch of a follower ──▶ fetched ──┐
 *   append ───────────────▶ advance ──┴──▶ InSyncReplicas ──▶ high watermark ──▶ consumers, acks=all
 *   timer, or a follower that has caught up ──▶ propose the in-sync replicas ──▶ metadata ──▶ inSyncReplicasChanged
 * </pre>
 *
 * <p>All changes of in-sync replicas that are due are proposed together, one proposal at a time, because a broker that stops can
 * be a follower in thousands of partitions. Loop thread only. Kafka: {@code ReplicaManager}, {@code AlterPartitionManager}.
 */
public final class ReplicationLeader implements LeaderListener, HighWatermarkRule, FollowerProgress, AppendGate {
    private static final short ACKS_ALL = -1;
    private static final long RETRY_MS = 1_000;
    private static final long HELD_MS = 50;

    private final EventLoop loop;
    private final Clock clock;
    private final long maxLagMs;
    private final Map<TopicIdPartition, LedPartition> led = new LinkedHashMap<>();
    private final Set<TopicIdPartition> due = new LinkedHashSet<>();       // their in-sync replicas should change
    private final Set<TopicIdPartition> held = new LinkedHashSet<>();      // their high watermark should move, but may not yet
    private ClusterMetadata metadata;
    private Partitions partitions;
    private Consumer<TopicIdPartition> whenFetched = partition -> {};
    private boolean proposing;

    /** Call {@link #begin} before any other method, then add this object as a listener after {@code partitions}. */
    public ReplicationLeader(EventLoop loop, Clock clock, long maxLagMs) {
        this.loop = loop;
        this.clock = clock;
        this.maxLagMs = maxLagMs;
    }

    /** Sets what could not be created before this object, and starts to look for followers that lag. */
    public void begin(ClusterMetadata clusterMetadata, Partitions hosted) {
        metadata = clusterMetadata;
        partitions = hosted;
        loop.schedule(maxLagMs / 2, this::findLagging);
    }

    // ---- leadership ----

    @Override
    public void leading(TopicIdPartition partition, int leaderEpoch) {
        var state = metadata.image().partition(partition).orElseThrow();
        led.put(partition, new LedPartition(state, nowMs()));
        var log = logOf(partition);
        if (log != null) {
            advance(log);
        }
    }

    @Override
    public void inSyncReplicasChanged(TopicIdPartition partition, List<Integer> isr) {
        led.get(partition).isrChanged(isr);
        var log = logOf(partition);
        if (log != null) {
            advance(log);
        }
    }

    @Override
    public void gone(TopicIdPartition partition) {
        led.remove(partition);
        due.remove(partition);
    }

    private PartitionLog logOf(TopicIdPartition partition) {
        return partitions.find(partition).map(Partitions.Hosted::log).orElse(null);
    }

    // ---- records are written, copied and committed ----

    /** Rejects a batch with acks=all if too few replicas are in sync. */
    @Override
    public void admit(TopicIdPartition partition, BatchHeader batch, AppendOrigin origin, short acks, Consumer<Errors> then) {
        then.accept(acks != ACKS_ALL || hasEnoughReplicas(partition) ? Errors.NONE : Errors.NOT_ENOUGH_REPLICAS);
    }

    /** Returns true if as many replicas are in sync as {@code min.insync.replicas} requires, or all if there are fewer. */
    boolean hasEnoughReplicas(TopicIdPartition partition) {
        var log = logOf(partition);
        var isr = led.get(partition);
        return log == null || isr == null || isr.hasAtLeast(log.settings().minInSyncReplicas());
    }

    /** Called after each append, but also when a log was opened after the broker had become the leader. */
    @Override
    public void advance(PartitionLog log) {
        var isr = led.get(log.partition());
        if (isr != null && isr.leaderEpoch() == partitions.find(log.partition()).orElseThrow().leaderEpoch()) {
            var next = isr.highWatermark(log.offsets().logEndOffset(), log.settings().minInSyncReplicas());
            if (next > log.offsets().highWatermark() && hasCandidates(log.partition())) {
                advanceLater(log.partition());
            } else {
                log.advanceHighWatermark(next);
            }
        }
    }

    /** Candidates would miss what is committed now. Enough replicas are in sync, so layer 15 is about to remove them. */
    private boolean hasCandidates(TopicIdPartition partition) {
        return EligibleReplicas.in(metadata.image()).hasAny(partition.topicId(), partition.partition());
    }

    private void advanceLater(TopicIdPartition partition) {
        if (held.add(partition)) {
            loop.schedule(HELD_MS, () -> {
                held.remove(partition);
                partitions.find(partition).map(Partitions.Hosted::log).ifPresent(this::advance);
            });
        }
    }

    @Override
    public void fetched(int replicaId, long brokerEpoch, TopicIdPartition partition, long fetchOffset, long logStartOffset) {
        var isr = led.get(partition);
        if (isr == null || !isCurrent(metadata.image(), replicaId, brokerEpoch)) {
            return;
        }
        var log = logOf(partition);
        isr.fetched(replicaId, brokerEpoch, fetchOffset, logStartOffset, log.offsets().logEndOffset(), nowMs());
        if (log.offsets().highWatermark() < log.offsets().logEndOffset()) {      // many fetches find everything committed
            advance(log);
        }
        whenFetched.accept(partition);
        if (!isr.isr().contains(replicaId) && isr.hasFetched(replicaId, brokerEpoch) && hasSameStart(isr, replicaId, log)
                && fetchOffset >= isr.requiredOffset(log.offsets().highWatermark())) {
            proposeSoon(partition);
        }
    }

    /** A process that has ended may still have a Fetch on its way. It says nothing about the log of the next one. */
    private static boolean isCurrent(MetadataImage image, int brokerId, long brokerEpoch) {
        return image.broker(brokerId).filter(broker -> !broker.fenced() && broker.epoch() == brokerEpoch).isPresent();
    }

    /** Calls {@code watcher} after each fetch of a follower. */
    void onFetched(Consumer<TopicIdPartition> watcher) {
        whenFetched = watcher;
    }

    /** Returns true if this broker leads, but may not know yet which records of earlier leaders are committed. */
    public boolean isBehindEarlierLeaders(TopicIdPartition partition) {
        var log = logOf(partition);
        return log != null && isLeading(partition) && led.get(partition).isBehindEarlierLeaders(log.offsets().highWatermark());
    }

    boolean isLeading(TopicIdPartition partition) {
        return led.containsKey(partition);
    }

    /**
     * Returns true if all replicas that are online, or could be elected, have deleted the records before {@code offset}. Any
     * other one must do so before it is in sync again.
     */
    boolean haveDeletedBefore(TopicIdPartition partition, long offset) {
        var image = metadata.image();
        return led.get(partition).haveDeletedBefore(offset, replica -> image.partition(partition)
                .filter(now -> image.isOnline(now, replica) || EligibleReplicas.in(image).holders(now).contains(replica))
                .isPresent());
    }

    // ---- in-sync replicas ----

    private void findLagging() {
        led.forEach((partition, isr) -> {
            var log = logOf(partition);
            if (log != null && isr.isr().stream().anyMatch(replica -> isLagging(isr, replica, log))) {
                proposeSoon(partition);
            }
        });
        loop.schedule(maxLagMs / 2, this::findLagging);
    }

    private boolean isLagging(LedPartition isr, int replica, PartitionLog log) {
        return isr.isLagging(replica, log.offsets().logEndOffset(), nowMs(), maxLagMs);
    }

    /** Waits for the end of this turn, because one Fetch often shows that a follower has caught up in many partitions. */
    private void proposeSoon(TopicIdPartition partition) {
        due.add(partition);
        if (!proposing) {
            proposing = true;
            loop.submit(this::proposeDue);
        }
    }

    private void proposeDue() {
        var partitionsNow = List.copyOf(due);
        due.clear();
        metadata.change(image -> new MetadataChange(decide(image, partitionsNow), error -> answered(partitionsNow, error)));
    }

    /** Returns the new states of these partitions. May be called again if the image has changed meanwhile. */
    private List<MetadataRecord> decide(MetadataImage image, List<TopicIdPartition> changing) {
        var records = new ArrayList<MetadataRecord>();
        for (var partition : changing) {
            var isr = led.get(partition);
            var log = logOf(partition);
            if (isr != null && log != null) {
                var now = image.partition(partition).orElseThrow();
                var proposed = isr.propose(log.offsets().highWatermark(), replica -> isLagging(isr, replica, log),
                        replica -> image.isOnline(now, replica) && isAvailable(image, isr, replica)
                                && hasSameStart(isr, replica, log));
                if (!proposed.equals(now.isr())) {
                    records.add(now.withIsr(proposed));
                }
            }
        }
        return records;
    }

    /** A follower that has missed a deletion would serve those records again if it became the leader. */
    private static boolean hasSameStart(LedPartition isr, int replica, PartitionLog log) {
        var logStartOffset = log.offsets().logStartOffset();
        return logStartOffset == 0 || isr.hasDeletedBefore(replica, logStartOffset);
    }

    private static boolean isAvailable(MetadataImage image, LedPartition isr, int replica) {
        return image.broker(replica).filter(broker -> !broker.fenced() && isr.hasFetched(replica, broker.epoch())).isPresent();
    }

    /** After a timeout the proposal may still be committed, so the replicas that it adds continue to count. */
    private void answered(List<TopicIdPartition> changing, Errors error) {
        proposing = false;
        var stillLed = changing.stream().filter(led::containsKey).toList();
        if (error != Errors.REQUEST_TIMED_OUT) {
            stillLed.forEach(partition -> led.get(partition).proposalAnswered());
        }
        if (error != Errors.NONE) {
            loop.schedule(RETRY_MS, () -> stillLed.stream().filter(led::containsKey).forEach(this::proposeSoon));
        }
        List.copyOf(due).forEach(this::proposeSoon);                      // became due while the proposal was on its way
    }

    private long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(clock.nanos());
    }
}
