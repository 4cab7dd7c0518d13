package minibroker.metadata;

import org.apache.kafka.common.TopicIdPartition;

/** A listener that keeps state only for partitions that this broker leads. To it, a partition that is followed is gone. */
public interface LeaderListener extends PartitionListener {
    @Override
    default void following(TopicIdPartition partition, int leader, int leaderEpoch) {
        gone(partition);
    }
}
