package minibroker.quorum;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What the leader of one epoch knows about the voters, and which records are committed because of that.
 *
 * <pre>
 *   node 1  | a b c d e |         a majority has a, b and c on disk: the high watermark is after c
 *   node 2  | a b c |
 *   node 3  | a |
 * </pre>
 *
 * <p><b>Invariant:</b> a committed record is on the disks of a majority. Each later leader gets its votes from a majority, too,
 * so at least one of its voters has the record and would reject a candidate without it.
 *
 * <p>That argument needs a record of the leader's own epoch at the end: until one is on a majority, nothing counts as committed
 * (figure 8 of the Raft paper). So each leader begins its epoch with a record. Kafka's counterpart has the same name.
 */
public final class LeaderState {
    /** An offset that is not known yet. */
    public static final long UNKNOWN = -1;

    /**
     * What is known about one voter.
     *
     * @param endOffset     from its last call of {@link #stored}; {@link #UNKNOWN} before the first one
     * @param lastRequestMs from its last call of {@link #requested}; before the first one, the time when the epoch began
     */
    public record Voter(long endOffset, long lastRequestMs) {}

    // lesson-member::step1[]
    private final int leaderId;
    private final long epochStartOffset;
    private final Map<Integer, Voter> voters = new TreeMap<>();
    private long highWatermark = UNKNOWN;

    // end::step1
    /**
     * Begins an epoch at the time {@code nowMs}.
     *
     * @param voterIds         all voters, including the leader
     * @param epochStartOffset the offset of the first record of this epoch
     */
    public LeaderState(int leaderId, List<Integer> voterIds, long epochStartOffset, long nowMs) {
        // lesson::step1[todo="what does a new leader know about each voter?"]
        this.leaderId = leaderId;
        this.epochStartOffset = epochStartOffset;
        voterIds.forEach(id -> voters.put(id, new Voter(UNKNOWN, nowMs)));
        // end::step1
    }

    /** Notes that a node, which may be the leader, has the records before {@code endOffset} on its disk. Only voters count. */
    // tag::stored[]
    public void stored(int nodeId, long endOffset) {
        // lesson::step1[todo="remember how far the log of this node reaches"]
        voters.computeIfPresent(nodeId,
                (id, old) -> new Voter(endOffset, old.lastRequestMs()));
        var longestFirst = voters.values().stream().map(Voter::endOffset)
                .sorted(Comparator.reverseOrder()).toList();
        long onMajority = longestFirst.get(voters.size() / 2);
        if (onMajority > epochStartOffset) {
            highWatermark = Math.max(highWatermark, onMajority);
        }
        // end::step1
    }
    // end::stored[]

    /** Notes that a request of another node has arrived, even if its log differs from the leader's. Only voters count. */
    public void requested(int nodeId, long nowMs) {
        // lesson::step1[todo="remember when"]
        voters.computeIfPresent(nodeId, (id, old) -> new Voter(old.endOffset(), nowMs));
        // end::step1
    }

    /** Returns what is known about one of the voters. */
    public Voter voter(int voterId) {
        // lesson::step1[todo="new Voter(endOffset, lastRequestMs)"]
        return voters.get(voterId);
        // end::step1
    }

    /** Returns the first offset after the committed records, or {@link #UNKNOWN}. It never decreases. */
    public long highWatermark() {
        // lesson::step1[todo="how much does a majority have? Is a record of this epoch among it?"]
        return highWatermark;
        // end::step1
    }

    /** Returns true if the leader and the voters whose {@code lastRequestMs} is {@code sinceMs} or later are a majority. */
    public boolean hasMajoritySince(long sinceMs) {
        // lesson::step1[todo="how many voters still follow this leader?"]
        var recent = voters.keySet().stream().filter(id -> id == leaderId || voter(id).lastRequestMs() >= sinceMs).count();
        return recent > voters.size() / 2;
        // end::step1
    }
}
