package minibroker.reconciliation;

import static minibroker.runtime.TodoError.todo;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.protocol.Errors;

/**
 * Rejects offsets that a member has sent for a partition which another member may have read since. A commit and a heartbeat can
 * overtake each other, so an old epoch alone is no reason. Kafka: {@code ConsumerGroup.validateOffsetCommit}.
 */
public final class CommitFencing {
    private CommitFencing() {}

    /**
     * Returns {@code NONE} or {@code STALE_MEMBER_EPOCH}, for all partitions of the commit together.
     *
     * @param memberEpoch the epoch that the member has now
     * @param ownedSince  for each partition that it owns now, the epoch in which it has received it
     * @param epoch       the epoch in the commit
     * @param partitions  those in the commit
     */
    public static Errors error(int memberEpoch, Map<Partition, Integer> ownedSince, int epoch, List<Partition> partitions) {
        throw todo("Lab 30, step 3: has the member owned these partitions ever since that epoch?");
    }
}
