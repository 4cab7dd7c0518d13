package minibroker.share;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataRecord.PartitionRecord;
import minibroker.reconciliation.Partition;
import minibroker.share.ShareRecord.StateOf;

/**
 * Lets a worker hold {@link ShareState#isSuspect suspects} of only one broker at a time. A poll joins the responses of all
 * leaders, so otherwise a poison pill could fail together with another broker's job, however carefully each leader isolates its
 * own. Only the coordinator can see that, because each delivery is stored there before it is sent.
 *
 * <p>The rule applies to each worker separately, so any other worker can take the job. Nothing of this is stored. Loop thread
 * only. Kafka has no such rule.
 */
final class SuspectHolders {
    /** @param untilMs when the lock expires, in case its leader fails and never reports that */
    private record Held(Partition partition, RecordRange range, long untilMs) {}

    private final Map<Partition, StateOf> stored;
    private final Map<String, Held> byMember = new LinkedHashMap<>();

    /** @param stored a live view of the group's states */
    SuspectHolders(Map<Partition, StateOf> stored) {
        this.stored = stored;
    }

    /** Notes who gets these suspects. Returns the first offsets of those whose member still holds another broker's. */
    List<Long> admit(Partition partition, List<RecordRange> suspects, MetadataImage image, long nowMs, int lockMs) {
        byMember.values().removeIf(held -> held.untilMs <= nowMs);
        var refused = new ArrayList<Long>();
        for (var range : suspects) {
            var held = byMember.get(range.lock().memberId());
            if (held != null && leaderOf(held.partition, image) != leaderOf(partition, image) && isAcquired(held)) {
                refused.add(range.first());
            } else {
                byMember.put(range.lock().memberId(), new Held(partition, range, nowMs + lockMs));
            }
        }
        return refused;
    }

    /** A stored state doesn't name members, but a later delivery of the same records has a higher count. */
    private boolean isAcquired(Held held) {
        var now = stored.get(held.partition);
        return now != null && now.value().state().count(held.range.first(), held.range.end(),
                range -> range.lock() != null && range.deliveries() == held.range.deliveries()) > 0;
    }

    private static int leaderOf(Partition partition, MetadataImage image) {
        return image.partition(partition.topicId(), partition.number()).flatMap(image::partition).map(PartitionRecord::leader)
                .orElse(-1);
    }
}
