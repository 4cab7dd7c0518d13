package minibroker.replication;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import minibroker.fetch.Purgatory;
import minibroker.metadata.PartitionListener;
import minibroker.produce.AckGate;
import minibroker.produce.Partitions;
import minibroker.runtime.EventLoop;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;

/**
 * Acknowledges a batch with {@code acks=all} when it is committed: the high watermark is after it, so all in-sync replicas have
 * it. Other batches are acknowledged immediately. Loop thread only. Kafka: {@code DelayedProduce}.
 */
public final class AcksAll implements AckGate, PartitionListener {
    private static final short ACKS_ALL = -1;

    private final Partitions partitions;
    private final ReplicationLeader replication;
    private final Purgatory<TopicIdPartition> purgatory;

    /** Add this object as a listener after {@code partitions}, so that it notices when this broker no longer leads. */
    public AcksAll(EventLoop loop, Partitions partitions, ReplicationLeader replication) {
        this.partitions = partitions;
        this.replication = replication;
        this.purgatory = new Purgatory<>(loop);
        partitions.onOffsetsMoved(purgatory::wake);
    }

    @Override
    public void await(TopicIdPartition partition, long requiredOffset, short acks, long deadlineMs, Consumer<Errors> then) {
        if (acks != ACKS_ALL) {
            then.accept(Errors.NONE);
            return;
        }
        var leaderEpoch = partitions.find(partition).orElseThrow().leaderEpoch();
        var batch = new Unacknowledged(partition, leaderEpoch, requiredOffset, then);
        purgatory.completeOrWait(batch, List.of(partition), deadlineMs);
    }

    /**
     * Returns the answer to a producer that has sent a batch with {@code acks=all}; empty while it must wait. Called after the
     * append, and again whenever something has changed.
     *
     * @param requiredOffset    the first offset after the batch
     * @param isLeading         false if another broker has become the leader since the append
     * @param highWatermark     of this broker's log
     * @param hasEnoughReplicas false if fewer replicas are in sync than {@code min.insync.replicas} requires
     */
    // tag::answer[]
    static Optional<Errors> answer(long requiredOffset, boolean isLeading, long highWatermark, boolean hasEnoughReplicas) {
        // lesson::step3[todo="can this broker still promise anything? Is the batch committed? On enough replicas?"]
        if (!isLeading) {
            return Optional.of(Errors.NOT_LEADER_OR_FOLLOWER);             // the new leader may not have the batch
        }
        if (highWatermark < requiredOffset) {
            return Optional.empty();
        }
        return Optional.of(hasEnoughReplicas ? Errors.NONE : Errors.NOT_ENOUGH_REPLICAS_AFTER_APPEND);
        // end::step3
    }
    // end::answer[]

    /** A batch that was written in {@code leaderEpoch}. */
    private final class Unacknowledged implements Purgatory.Waiting {
        private final TopicIdPartition partition;
        private final int leaderEpoch;
        private final long requiredOffset;
        private final Consumer<Errors> then;
        private boolean isAnswered;

        Unacknowledged(TopicIdPartition partition, int leaderEpoch, long requiredOffset, Consumer<Errors> then) {
            this.partition = partition;
            this.leaderEpoch = leaderEpoch;
            this.requiredOffset = requiredOffset;
            this.then = then;
        }

        @Override
        public boolean tryComplete() {
            var led = partitions.find(partition).filter(hosted -> hosted.leaderError(leaderEpoch) == Errors.NONE);
            var highWatermark = led.map(hosted -> hosted.log().offsets().highWatermark()).orElse(0L);
            AcksAll.answer(requiredOffset, led.isPresent(), highWatermark, replication.hasEnoughReplicas(partition))
                    .ifPresent(this::answer);
            return isAnswered;
        }

        @Override
        public void expire() {
            answer(Errors.REQUEST_TIMED_OUT);
        }

        /** A coordinator may append its next records from inside {@code then}, and that wakes this object again. */
        private void answer(Errors error) {
            if (!isAnswered) {
                isAnswered = true;
                then.accept(error);
            }
        }
    }

    @Override
    public void leading(TopicIdPartition partition, int leaderEpoch) {
        purgatory.wake(partition);
    }

    @Override
    public void following(TopicIdPartition partition, int leader, int leaderEpoch) {
        purgatory.wake(partition);
    }

    @Override
    public void gone(TopicIdPartition partition) {
        purgatory.wake(partition);
    }
}
