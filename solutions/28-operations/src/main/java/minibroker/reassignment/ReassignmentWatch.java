package minibroker.reassignment;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import minibroker.log.TopicSettings;
import minibroker.metadata.ClusterMetadata;
import minibroker.metadata.MetadataChange;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataRecord;
import minibroker.runtime.EventLoop;
import minibroker.topics.Configuration;

/**
 * Completes the moves whose new replicas have caught up. It runs twice a second on the controller, and keeps no state of its own,
 * so the next controller continues where this one has stopped. Loop thread only. Kafka completes a move in the same change that
 * adds its last replica to those in sync.
 */
public final class ReassignmentWatch {
    private static final long CHECK_INTERVAL_MS = 500;

    private final EventLoop loop;
    private final ClusterMetadata metadata;
    private final Configuration configuration;
    private final BooleanSupplier isController;

    public ReassignmentWatch(EventLoop loop, ClusterMetadata metadata, Configuration configuration,
            BooleanSupplier isController) {
        this.loop = loop;
        this.metadata = metadata;
        this.configuration = configuration;
        this.isController = isController;
    }

    /** Begins to watch. On a broker that is not the controller, this does nothing until it becomes the controller. */
    public void start() {
        loop.schedule(CHECK_INTERVAL_MS, () -> {
            if (isController.getAsBoolean()) {
                metadata.change(image -> new MetadataChange(completions(image), error -> start()));
            } else {
                start();
            }
        });
    }

    private List<MetadataRecord> completions(MetadataImage image) {
        var records = new ArrayList<MetadataRecord>();
        var minInSync = new TreeMap<String, Integer>();                    // parsing the settings of a topic is slow
        for (var plan : Reassignments.in(image).all()) {
            var topic = image.topic(plan.topicId()).orElse(null);
            if (topic == null) {
                records.add(plan.ended());
                continue;
            }
            var move = PartitionMove.of(image, topic.partition(plan.partition()).orElseThrow());
            if (move.canComplete(minInSync.computeIfAbsent(topic.name(),
                    name -> configuration.topic(image, name).get(TopicSettings.MIN_INSYNC_REPLICAS)))) {
                records.addAll(move.complete());
            }
        }
        return records;
    }
}
