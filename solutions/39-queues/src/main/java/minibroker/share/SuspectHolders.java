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
    private static final int HAND_OVER_MS = 1_000;
    private static final long NEVER = Long.MAX_VALUE;
    private static final int NO_LEADER = -1;

    /**
     * @param untilMs    when the lock expires, in case its leader fails and never reports that
     * @param handOverMs when the leader must leave the worker to another broker that was refused. One fetch can acknowledge a
     *                   suspect and take the next, so otherwise a leader could keep the worker forever
     */
    private record Held(Partition partition, RecordRange range, long untilMs, long handOverMs) {
        Held handedOverAt(long ms) {
            return new Held(partition, range, untilMs, ms);
        }
    }

    private final Map<Partition, StateOf> stored;
    private final Map<String, Held> byMember = new LinkedHashMap<>();

    /** @param stored a live view of the group's states */
    SuspectHolders(Map<Partition, StateOf> stored) {
        this.stored = stored;
    }

    /** Notes who gets these suspects, and returns the first offsets of those that must not be sent. */
    List<Long> admit(Partition partition, List<RecordRange> suspects, MetadataImage image, long nowMs, int lockMs) {
        byMember.values().removeIf(held -> held.untilMs <= nowMs || leaderOf(held.partition, image) == NO_LEADER);
        var refused = new ArrayList<Long>();
        for (var range : suspects) {
            var memberId = range.lock().memberId();
            var held = byMember.get(memberId);
            var isSameLeader = held != null && leaderOf(held.partition, image) == leaderOf(partition, image);
            if (isSameLeader && held.handOverMs <= nowMs) {
                refused.add(range.first());
                byMember.put(memberId, held.handedOverAt(NEVER));
            } else if (held != null && !isSameLeader && isAcquired(held)) {
                refused.add(range.first());
                byMember.put(memberId, held.handedOverAt(Math.min(held.handOverMs, nowMs + HAND_OVER_MS)));
            } else {
                byMember.put(memberId, new Held(partition, range, nowMs + lockMs, isSameLeader ? held.handOverMs : NEVER));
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
                .orElse(NO_LEADER);
    }
}
