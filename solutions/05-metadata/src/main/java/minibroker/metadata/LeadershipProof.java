package minibroker.metadata;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;

/**
 * Proves that this broker hadn't been replaced when it decided a request. A leader that is paused or cut off doesn't learn of its
 * successor. It can't commit a record, but it can still answer from its old state, and a client would believe it.
 *
 * <pre>
 *   the request arrives ──▶ decided ──▶ the {@link ReadBarrier} opens ──▶ which leaderships have ended?
 *   note {@link #now}                   the image is current now          decisions about the other partitions stand
 * </pre>
 *
 * <p>Loop thread only.
 */
public final class LeadershipProof implements LeaderListener {

    /** A point in time. Each one links to the next, so an ended leadership stays in memory only while an older request does. */
    public static final class Moment {
        private TopicPartition endedNext;
        private Moment next;

        private Moment() {}

        /** Returns the partitions in which this broker's leadership has ended since this moment. */
        public Set<TopicPartition> endedSince() {
            var ended = new LinkedHashSet<TopicPartition>();
            for (var moment = this; moment.next != null; moment = moment.next) {
                ended.add(moment.endedNext);
            }
            return ended;
        }
    }

    /** A round usually takes a millisecond. The connection's other partitions and requests wait, too, so this is short. */
    private static final int LONGEST_WAIT_MS = 1_000;

    private final ReadBarrier barrier;
    private final Predicate<String> topics;
    private final Set<TopicIdPartition> led = new LinkedHashSet<>();
    private Moment now = new Moment();

    /** Add this object as a listener. It ignores partitions whose topic {@code topics} rejects. */
    public LeadershipProof(ReadBarrier barrier, Predicate<String> topics) {
        this.barrier = barrier;
        this.topics = topics;
    }

    public Moment now() {
        return now;
    }

    /**
     * Calls {@code then} once: with {@code NONE} when {@link Moment#endedSince} includes each leadership that had ended before
     * this call, or with {@code REQUEST_TIMED_OUT} if this broker can't tell.
     */
    public void awaitCurrent(Consumer<Errors> then) {
        barrier.await(LONGEST_WAIT_MS, then);
    }

    /** A new epoch counts as an end, because a snapshot of the metadata can skip the leaders in between. */
    @Override
    public void leading(TopicIdPartition partition, int leaderEpoch) {
        if (topics.test(partition.topic()) && !led.add(partition)) {
            ended(partition);
        }
    }

    @Override
    public void gone(TopicIdPartition partition) {
        if (led.remove(partition)) {
            ended(partition);
        }
    }

    private void ended(TopicIdPartition partition) {
        now.endedNext = partition.topicPartition();
        now.next = new Moment();
        now = now.next;
    }
}
