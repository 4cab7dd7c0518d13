package minibroker.metadata;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;

/**
 * Proves that this broker hadn't been replaced when it decided a request. A leader that is paused or cut off doesn't learn of its
 * successor. It can't commit a record, but it can still answer from its old state, and a client would believe it.
 *
 * <pre>
 *   the request arrives ──▶ decided ──▶ the {@link ReadBarrier} opens ──▶ has a leadership ended in between?
 *   note {@link #ended}                 the image is current now          no: the decision stands
 * </pre>
 *
 * <p>The proof fails if any leadership has ended, even in another partition. That is rare, and costs the client only a retry.
 * Loop thread only.
 */
public final class LeadershipProof implements LeaderListener {

    /** A round usually takes a millisecond. The connection's other partitions and requests wait, too, so this is short. */
    private static final int LONGEST_WAIT_MS = 1_000;

    private final ReadBarrier barrier;
    private final Predicate<String> topics;
    private final Set<TopicIdPartition> led = new LinkedHashSet<>();
    private long ended;

    /** Add this object as a listener. It ignores partitions whose topic {@code topics} rejects. */
    public LeadershipProof(ReadBarrier barrier, Predicate<String> topics) {
        this.barrier = barrier;
        this.topics = topics;
    }

    /** Returns how many of this broker's leaderships have ended so far. */
    public long ended() {
        return ended;
    }

    /**
     * Calls {@code then} once: with {@code NONE} if this broker still leads all that it led when {@link #ended} returned
     * {@code endedBefore}, with {@code NOT_LEADER_OR_FOLLOWER} if it doesn't, or with {@code REQUEST_TIMED_OUT} if it can't tell.
     */
    public void prove(long endedBefore, Consumer<Errors> then) {
        barrier.await(LONGEST_WAIT_MS, error -> then.accept(ended == endedBefore ? error : Errors.NOT_LEADER_OR_FOLLOWER));
    }

    /** A new epoch counts as an end, because a snapshot of the metadata can skip the leaders in between. */
    @Override
    public void leading(TopicIdPartition partition, int leaderEpoch) {
        if (topics.test(partition.topic()) && !led.add(partition)) {
            ended++;
        }
    }

    @Override
    public void gone(TopicIdPartition partition) {
        if (led.remove(partition)) {
            ended++;
        }
    }
}
