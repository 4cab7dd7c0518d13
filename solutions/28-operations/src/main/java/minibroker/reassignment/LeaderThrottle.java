package minibroker.reassignment;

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
    private final ReplicationThrottle throttle;

    public LeaderThrottle(Clock clock, ClusterMetadata metadata, Configuration configuration) {
        this.throttle = new ReplicationThrottle(clock, metadata, configuration, ThrottleSettings.LEADER_RATE,
                TopicSettings.LEADER_REPLICATION_THROTTLED_REPLICAS);
    }

    @Override
    public int maxBytes(FetchRequestView request) {
        return request.role() == FetchRole.FOLLOWER
                ? throttle.maxBytes(request.partition(), request.replicaId()) : Integer.MAX_VALUE;
    }

    @Override
    public void annotate(FetchRequestView request, PartitionData answer) {
        if (request.role() == FetchRole.FOLLOWER) {
            throttle.count(request.partition(), request.replicaId(), answer.records().sizeInBytes());
        }
    }
}
