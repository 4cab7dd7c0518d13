package minibroker.reassignment;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import minibroker.metadata.ClusterMetadata;
import minibroker.runtime.Clock;
import minibroker.runtime.Setting;
import minibroker.topics.Configuration;
import org.apache.kafka.common.TopicIdPartition;

/**
 * Limits the bytes that new replicas copy, so that a move leaves the network and the disks to the clients (KIP-73). A broker has
 * two of these: one for what its leaders send, and one for what its followers fetch.
 *
 * <p>The limit applies if the broker has a rate, the topic lists this broker's replica, and the follower is not in sync. Slowing
 * down a follower that is in sync would slow down the producers. Kafka does not do that either, but counts its bytes.
 *
 * <p>Loop thread only. Kafka: {@code ReplicationQuotaManager}.
 */
final class ReplicationThrottle {
    private final Clock clock;
    private final ClusterMetadata metadata;
    private final Configuration configuration;
    private final Setting<Long> rate;
    private final Setting<List<String>> replicas;
    private final Map<String, Set<String>> listed = new TreeMap<>();       // by topic
    private Object parsedConfigs;                                          // the settings from which the other fields follow
    private boolean hasRate;
    private TokenBucket bucket = new TokenBucket();

    ReplicationThrottle(Clock clock, ClusterMetadata metadata, Configuration configuration, Setting<Long> rate,
            Setting<List<String>> replicas) {
        this.clock = clock;
        this.metadata = metadata;
        this.configuration = configuration;
        this.rate = rate;
        this.replicas = replicas;
    }

    /** Returns how many bytes of the partition the follower may get now; 0 if it must wait. */
    int maxBytes(TopicIdPartition partition, int follower) {
        return appliesTo(partition, follower) ? bucket.portion(clock.nanos()) : Integer.MAX_VALUE;
    }

    /** Counts the bytes that the follower has got. */
    void count(TopicIdPartition partition, int follower, int bytes) {
        if (appliesTo(partition, follower)) {
            bucket.take(bytes);
        }
    }

    private boolean appliesTo(TopicIdPartition partition, int follower) {
        followSettings();
        return hasRate && metadata.image().partition(partition).filter(now -> !now.isr().contains(follower)).isPresent()
                && isListed(partition);
    }

    private boolean isListed(TopicIdPartition partition) {
        var entries = listed.computeIfAbsent(partition.topic(),
                topic -> new TreeSet<>(configuration.topic(metadata.image(), topic).get(replicas)));
        return entries.contains("*") || entries.contains(partition.partition() + ":" + metadata.nodeId());
    }

    /** Each Fetch of a follower comes here, so the settings are parsed only when some of them have changed. */
    private void followSettings() {
        var image = metadata.image();
        if (image.configs() != parsedConfigs) {
            parsedConfigs = image.configs();
            listed.clear();
            long bytesPerSecond = configuration.broker(image).get(rate);
            hasRate = bytesPerSecond != ThrottleSettings.UNLIMITED;
            if (hasRate) {
                bucket.setRate(bytesPerSecond, clock.nanos());
            } else {
                bucket = new TokenBucket();                                // the next move must not pay the debt of this one
            }
        }
    }
}
