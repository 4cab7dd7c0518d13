package minibroker.replication;

import java.util.List;
import java.util.function.Consumer;
import minibroker.fetch.Purgatory;
import minibroker.metadata.LeaderListener;
import minibroker.produce.DeletionGate;
import minibroker.runtime.EventLoop;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;

/**
 * Answers a DeleteRecords request when the followers have deleted the records, too. They learn the new log start with their next
 * fetch, and report it when they have saved it. Loop thread only. Kafka: {@code DelayedDeleteRecords}.
 */
public final class DeletedEverywhere implements DeletionGate, LeaderListener {
    private final ReplicationLeader replication;
    private final Purgatory<TopicIdPartition> purgatory;

    /** Add this object as a listener after {@code replication}, so that it notices when this broker no longer leads. */
    public DeletedEverywhere(EventLoop loop, ReplicationLeader replication) {
        this.replication = replication;
        this.purgatory = new Purgatory<>(loop);
        replication.onFetched(purgatory::wake);
    }

    @Override
    public void await(TopicIdPartition partition, long logStartOffset, long timeoutMs, Consumer<Errors> then) {
        purgatory.completeOrWait(new Purgatory.Waiting() {
            @Override
            public boolean tryComplete() {
                if (replication.isLeading(partition) && !replication.haveDeletedBefore(partition, logStartOffset)) {
                    return false;
                }
                then.accept(replication.isLeading(partition) ? Errors.NONE : Errors.NOT_LEADER_OR_FOLLOWER);
                return true;
            }

            @Override
            public void expire() {
                then.accept(Errors.REQUEST_TIMED_OUT);
            }
        }, List.of(partition), timeoutMs);
    }

    @Override
    public void gone(TopicIdPartition partition) {
        purgatory.wake(partition);
    }
}
