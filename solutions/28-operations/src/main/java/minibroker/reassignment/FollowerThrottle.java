package minibroker.reassignment;

import minibroker.log.TopicSettings;
import minibroker.metadata.ClusterMetadata;
import minibroker.replication.FetchThrottle;
import minibroker.runtime.Clock;
import minibroker.topics.Configuration;
import org.apache.kafka.common.TopicIdPartition;

/** Limits what the new replicas on this broker fetch, from all their leaders together. */
public final class FollowerThrottle implements FetchThrottle {
    private final ReplicationThrottle throttle;
    private final int nodeId;

    public FollowerThrottle(Clock clock, ClusterMetadata metadata, Configuration configuration) {
        this.throttle = new ReplicationThrottle(clock, metadata, configuration, ThrottleSettings.FOLLOWER_RATE,
                TopicSettings.FOLLOWER_REPLICATION_THROTTLED_REPLICAS);
        this.nodeId = metadata.nodeId();
    }

    @Override
    public int maxBytes(TopicIdPartition partition) {
        return throttle.maxBytes(partition, nodeId);
    }

    @Override
    public void copied(TopicIdPartition partition, int bytes) {
        throttle.count(partition, nodeId, bytes);
    }
}
