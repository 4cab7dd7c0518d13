package minibroker.metrics;

import java.util.Collections;
import java.util.List;
import java.util.function.BooleanSupplier;
import minibroker.metadata.ClusterMetadata;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.PartitionListener;
import org.apache.kafka.common.TopicIdPartition;

/**
 * The metrics that follow from the metadata. Each broker has all of it, so each reports the same gauges: take their maximum, not
 * their sum. A change of a partition is counted only by its leader. Loop thread only. Kafka: {@code ControllerMetadataMetrics}.
 */
public final class ClusterMetrics implements PartitionListener {
    private static final String PREFIX = "kafka.controller:type=KafkaController,name=";

    private final Meter shrinks;
    private final Meter expansions;
    private final Meter uncleanElections;
    private MetadataImage before;
    private MetadataImage now;

    private ClusterMetrics(Metrics metrics, MetadataImage image) {
        shrinks = metrics.meter("kafka.server:type=ReplicaManager,name=IsrShrinksPerSec");
        expansions = metrics.meter("kafka.server:type=ReplicaManager,name=IsrExpandsPerSec");
        uncleanElections = metrics.meter("kafka.controller:type=ControllerStats,name=UncleanLeaderElectionsPerSec");
        before = image;
        now = image;
    }

    /** Adds the metrics, and counts changes from now on. */
    public static void addTo(Metrics metrics, ClusterMetadata metadata, BooleanSupplier isController) {
        var cluster = new ClusterMetrics(metrics, metadata.image());
        metadata.addImageListener(() -> cluster.imageChanged(metadata.image()));
        metadata.addPartitionListener(cluster);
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

    private void imageChanged(MetadataImage image) {
        before = now;
        now = image;
    }

    @Override
    public void leading(TopicIdPartition partition, int leaderEpoch) {
        countChange(partition);
    }

    @Override
    public void inSyncReplicasChanged(TopicIdPartition partition, List<Integer> isr) {
        countChange(partition);
    }

    private void countChange(TopicIdPartition partition) {
        var isr = now.partition(partition).orElseThrow().isr();
        before.partition(partition).ifPresent(earlier -> {
            if (Collections.disjoint(earlier.isr(), isr)) {
                uncleanElections.mark(1);
            } else if (!isr.containsAll(earlier.isr())) {
                shrinks.mark(1);
            } else if (!earlier.isr().containsAll(isr)) {
                expansions.mark(1);
            }
        });
    }
}
