package minibroker.replication;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The replicas of one partition, as their leader sees them. This class makes two decisions: which records are committed, and
 * which replicas are in sync.
 *
 * <pre>
 *   1, the leader   | 0 .................... 96 | 97 98 99 |         end 100
 *   2, a follower   | 0 ................................... |         end 100    in sync
 *   3, a follower   | 0 .................... 96 |                     end  97    in sync, so the high watermark is 97
 *   4, a follower   | 0 ...... 40 |                                   end  41    not in sync: nobody waits for it
 * </pre>
 *
 * <p><b>Invariant:</b> each replica that could become the leader has every committed record.
 *
 * <p>Replicas are named by the ids of their brokers. The class has no clock, thread or connection. {@link LedPartition} calls it.
 * Kafka: {@code Partition}.
 */
public final class InSyncReplicas {
    // lesson-member::step1[]
    private final int leader;
    private final Map<Integer, Long> endOffsets = new TreeMap<>();
    private final Set<Integer> proposed = new TreeSet<>();                 // since the last change: each of them may be in sync
    private Set<Integer> isr;

    // end::step1
    /**
     * Begins when a broker becomes the leader. It knows nothing about the logs of its followers yet.
     *
     * @param leader this broker; it is always in sync
     * @param isr    the replicas that are in sync now, with the leader
     */
    public InSyncReplicas(int leader, Set<Integer> isr) {
        // lesson::step1[todo="keep both in fields of your own"]
        this.leader = leader;
        this.isr = isr;
        // end::step1
    }

    /** A follower has requested the records from {@code fetchOffset} on, so it has all records before that. */
    // tag::high-watermark[]
    public void fetched(int follower, long fetchOffset) {
        // lesson::step1[todo="where does the log of this follower end?"]
        endOffsets.put(follower, fetchOffset);
        // end::step1
    }

    /**
     * Returns the high watermark: each replica that is in sync has all records before it.
     *
     * @param leaderEndOffset where the leader's own log ends
     */
    public long highWatermark(long leaderEndOffset) {
        // lesson::step1[todo="which of the in-sync replicas has the shortest log?"]
        endOffsets.put(leader, leaderEndOffset);
        var shortest = leaderEndOffset;
        for (var replicas : List.of(isr, proposed)) {
            for (var replica : replicas) {
                shortest = Math.min(shortest, endOffsets.getOrDefault(replica, 0L));
            }
        }
        return shortest;
        // end::step1
    }
    // end::high-watermark[]

    /**
     * Returns the replicas that should be in sync from now on. The broker sends them to the controller, and calls {@link #changed}
     * when it knows the result. It may call this method again before that.
     *
     * @param excluded      followers that must not be in sync: they were behind for too long, or are not running
     * @param highWatermark all committed records are before this offset
     */
    // tag::propose[]
    public Set<Integer> propose(Set<Integer> excluded, long highWatermark) {
        // lesson::step1[todo="who stays, and who has all committed records?"]
        var inSync = new TreeSet<>(isr);
        endOffsets.forEach((replica, endOffset) -> {
            if (endOffset >= highWatermark) {
                inSync.add(replica);
            }
        });
        inSync.removeAll(excluded);
        proposed.addAll(inSync);
        return inSync;
        // end::step1
    }

    /** These replicas are in sync now. If the controller has rejected a proposal, they are the same as before. */
    public void changed(Set<Integer> isr) {
        // lesson::step1[todo="whom does the high watermark wait for now?"]
        this.isr = isr;
        proposed.clear();
        // end::step1
    }
    // end::propose[]
}
