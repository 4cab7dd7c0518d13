package minibroker.metrics;

import java.util.function.BooleanSupplier;
import minibroker.metadata.ClusterMetadata;
import minibroker.metadata.EligibleReplicas;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataRecord.PartitionRecord;
import minibroker.reassignment.Reassignments;

/**
 * The metrics that follow from the metadata. Each broker has all of it, so each reports the same gauges: take their maximum, not
 * their sum. The same holds for unclean elections. A change of the in-sync replicas is counted only by the leader. Loop thread
 * only. Kafka: {@code ControllerMetadataMetrics}.
 */
public final class ClusterMetrics {
    private static final String PREFIX = "kafka.controller:type=KafkaController,name=";

    private final ClusterMetadata metadata;
    private final Meter shrinks;
    private final Meter expansions;
    private final Meter uncleanElections;

    private ClusterMetrics(Metrics metrics, ClusterMetadata metadata) {
        this.metadata = metadata;
        shrinks = metrics.meter("kafka.server:type=ReplicaManager,name=IsrShrinksPerSec");
        expansions = metrics.meter("kafka.server:type=ReplicaManager,name=IsrExpandsPerSec");
        uncleanElections = metrics.meter("kafka.controller:type=ControllerStats,name=UncleanLeaderElectionsPerSec");
    }

    /** Adds the metrics, and counts changes from now on. */
    public static void addTo(Metrics metrics, ClusterMetadata metadata, BooleanSupplier isController) {
        metadata.addStepListener(new ClusterMetrics(metrics, metadata)::changed);
        metrics.gauge(PREFIX + "ActiveControllerCount", () -> isController.getAsBoolean() ? 1 : 0);
        metrics.add(copy -> addGauges(copy, metadata.image()));
    }

    private static void addGauges(Metrics.Copy copy, MetadataImage image) {
        var fenced = image.brokers().values().stream().filter(MetadataImage.Broker::fenced).count();
        var partitions = image.topics().values().stream().flatMap(topic -> topic.partitions().values().stream()).toList();
        copy.gauge(PREFIX + "ActiveBrokerCount", image.brokers().size() - fenced);
        copy.gauge(PREFIX + "FencedBrokerCount", fenced);
        copy.gauge(PREFIX + "GlobalTopicCount", image.topics().size());
        copy.gauge(PREFIX + "GlobalPartitionCount", partitions.size());
        copy.gauge(PREFIX + "OfflinePartitionsCount", partitions.stream().filter(each -> each.leader() < 0).count());
        copy.gauge(PREFIX + "PreferredReplicaImbalanceCount",
                partitions.stream().filter(each -> each.leader() != each.replicas().get(0)).count());
    }

    private void changed(PartitionRecord old, PartitionRecord now) {
        if (EligibleReplicas.in(metadata.image()).isUnclean(old, now, metadata.image())) {
            uncleanElections.mark(1);
        }
        if (now.leader() == metadata.nodeId() && now.leaderEpoch() == old.leaderEpoch()) {
            countIsrChange(old, now, metadata.image());
        }
    }

    /**
     * Kafka counts the changes that a leader makes. So a follower counts if it was too slow, but not if the controller has
     * removed it because its broker or its directory has failed. Nor does the replica count that completes a move.
     */
    private void countIsrChange(PartitionRecord old, PartitionRecord now, MetadataImage image) {
        if (old.isr().stream().anyMatch(replica -> !now.isr().contains(replica) && image.isOnline(now, replica))) {
            shrinks.mark(1);
        }
        if (!Reassignments.in(image).isAboutToRemove(now)) {
            expansions.mark(now.isr().stream().filter(replica -> !old.isr().contains(replica)).count());
        }
    }
}
