package minibroker.reassignment;

import java.util.Map;
import minibroker.fetch.FetchAnnotator;
import minibroker.fetch.FetchRequestView;
import minibroker.fetch.FetchRole;
import minibroker.log.TopicSettings;
import minibroker.metadata.ClusterMetadata;
import minibroker.runtime.Clock;
import minibroker.topics.Configuration;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;

/** Limits what this broker sends to new replicas. A Fetch that gets no records because of that waits like any other. */
public final class LeaderThrottle implements FetchAnnotator {
    private final ClusterMetadata metadata;
    private final ReplicationThrottle throttle;

    public LeaderThrottle(Clock clock, ClusterMetadata metadata, Configuration configuration) {
        this.metadata = metadata;
        this.throttle = new ReplicationThrottle(clock, metadata, configuration, ThrottleSettings.LEADER_RATE,
                TopicSettings.LEADER_REPLICATION_THROTTLED_REPLICAS);
    }

    @Override
    public int maxBytes(FetchRequestView request) {
        return request.role() == FetchRole.FOLLOWER
                ? throttle.maxBytes(request.partition(), request.replicaId()) : Integer.MAX_VALUE;
    }

    /** A cut-off batch could waste half of the rate. It may be the follower's rate, so both lists of replicas count. */
    @Override
    public boolean needsCompleteBatches(FetchRequestView request) {
        var image = metadata.image();
        return request.role() == FetchRole.FOLLOWER && listsReplicas(image.topicConfig(request.partition().topic()))
                && image.partition(request.partition()).filter(now -> !now.isr().contains(request.replicaId())).isPresent();
    }

    private static boolean listsReplicas(Map<String, String> topicConfig) {
        return !topicConfig.getOrDefault(TopicSettings.LEADER_REPLICATION_THROTTLED_REPLICAS.name(), "").isEmpty()
                || !topicConfig.getOrDefault(TopicSettings.FOLLOWER_REPLICATION_THROTTLED_REPLICAS.name(), "").isEmpty();
    }

    @Override
    public void annotate(FetchRequestView request, PartitionData answer) {
        if (request.role() == FetchRole.FOLLOWER) {
            throttle.count(request.partition(), request.replicaId(), answer.records().sizeInBytes());
        }
    }
}
