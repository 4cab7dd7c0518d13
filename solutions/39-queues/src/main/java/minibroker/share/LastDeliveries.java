package minibroker.share;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataRecord.PartitionRecord;
import minibroker.reconciliation.Partition;
import minibroker.share.ShareRecord.StateOf;

/**
 * Lets the brokers take turns with the last deliveries of one group. A leader sends each of them in a response of its own, but
 * one poll combines the responses of all leaders, so a poison pill could still take another broker's job with it.
 *
 * <p>A leader stores each delivery before it sends it. So the coordinator only has to refuse that write: the leader then takes
 * the delivery back, delivers other records for a moment, and tries again. It waits at most as long as a lock lasts, because
 * the other leader may have failed. Loop thread only. Kafka has no such rule.
 */
final class LastDeliveries {
    private final Map<Partition, StateOf> stored;
    private final Map<Partition, Long> waitingSinceMs = new TreeMap<>();

    /** @param stored a live view of the group's states */
    LastDeliveries(Map<Partition, StateOf> stored) {
        this.stored = stored;
    }

    /** Returns true if this state begins a last delivery while another broker has one in flight. */
    boolean mustWait(Partition partition, ShareState next, MetadataImage image, ShareOptions options, long nowMs) {
        if (inFlight(stored.get(partition).value().state(), options).containsAll(inFlight(next, options))) {
            return false;
        }
        var leader = leaderOf(partition, image);
        if (stored.values().stream().allMatch(other ->
                leaderOf(other.partition(), image) == leader || inFlight(other.value().state(), options).isEmpty())) {
            waitingSinceMs.remove(partition);
            return false;
        }
        waitingSinceMs.keySet().retainAll(stored.keySet());
        var sinceMs = waitingSinceMs.computeIfAbsent(partition, first -> nowMs);
        var hasWaitedEnough = nowMs - sinceMs >= options.lockMs();
        if (hasWaitedEnough) {
            waitingSinceMs.remove(partition);
        }
        return !hasWaitedEnough;
    }

    /** Returns the offsets of the records that are on their last delivery. */
    private static Set<Long> inFlight(ShareState state, ShareOptions options) {
        return state.ranges().stream()
                .filter(range -> range.state() == RecordState.ACQUIRED && range.deliveries() >= options.limits().deliveries())
                .flatMap(range -> LongStream.range(range.first(), range.end()).boxed())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static int leaderOf(Partition partition, MetadataImage image) {
        return image.partition(partition.topicId(), partition.number()).flatMap(image::partition).map(PartitionRecord::leader)
                .orElse(-1);
    }
}
