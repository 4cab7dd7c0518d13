package minibroker.replication;

import org.apache.kafka.common.TopicIdPartition;

/** Limits how fast the followers on this broker copy their partitions. Loop thread only. Kafka: {@code ReplicaQuota}. */
public interface FetchThrottle {
    /** Sets no limit. */
    FetchThrottle NONE = partition -> Integer.MAX_VALUE;

    /** Returns how many bytes the next Fetch may request of this partition. With 0, the follower asks again after a pause. */
    int maxBytes(TopicIdPartition partition);

    /** Counts the bytes that the leader has sent. They can exceed {@link #maxBytes}, because a batch is never split. */
    default void copied(TopicIdPartition partition, int bytes) {}
}
