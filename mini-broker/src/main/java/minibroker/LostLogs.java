package minibroker;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import minibroker.controller.EligibleLeaders;
import minibroker.directories.DataDirectories;
import minibroker.log.Logs;
import minibroker.metadata.EligibleReplicas;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataRecord;
import minibroker.metadata.MetadataRecord.PartitionRecord;
import org.apache.kafka.common.TopicIdPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The logs of a starting broker that lack records, whatever the marker of a clean shutdown says. If such a replica led, its
 * followers would remove their copies, too.
 *
 * @param reasons what is wrong with each log
 */
record LostLogs(int brokerId, Map<TopicIdPartition, String> reasons) {
    private static final Logger LOG = LoggerFactory.getLogger(LostLogs.class);
    private static final String MISSING = "is missing";
    private static final int MOST_LINES = 200;

    /** Finds the logs that are missing, or are in an old copy of their directory. Call this before any log is opened. */
    static LostLogs missing(int brokerId, MetadataImage image, DataDirectories directories, Logs logs) {
        var reasons = new LinkedHashMap<TopicIdPartition, String>();
        var epoch = image.broker(brokerId).map(MetadataImage.Broker::epoch).orElse(-1L);
        image.topics().values().forEach(topic -> topic.partitions().values().forEach(now -> {
            var partition = new TopicIdPartition(topic.id(), now.partition(), topic.name());
            if (now.replicas().contains(brokerId) && !logs.isOffline(partition)) {
                var found = directories.online().stream()
                        .filter(each -> each.storage().exists(partition.topicPartition().toString())).findFirst();
                if (found.isEmpty()) {
                    reasons.put(partition, MISSING);
                } else if (found.get().isOlderThan(epoch)) {
                    reasons.put(partition, "is older than the last run of this broker, like a backup");
                }
            }
        }));
        return new LostLogs(brokerId, reasons);
    }

    /** Finds the logs that are shorter than they were. Call this when all are open. */
    static LostLogs shortened(int brokerId, DataDirectories directories) {
        var reasons = new LinkedHashMap<TopicIdPartition, String>();
        directories.online().forEach(directory -> directory.shortened().forEach((partition, end) ->
                directory.log(partition).ifPresent(log -> reasons.put(partition,
                        "ends at offset %d, but had reached %d".formatted(log.offsets().logEndOffset(), end)))));
        return new LostLogs(brokerId, reasons);
    }

    /** Warns of each log, except those that the broker may never have had, because it was down when they were assigned to it. */
    void warn(MetadataImage image) {
        var lines = new ArrayList<String>();
        reasons.forEach((partition, reason) -> image.partition(partition).ifPresent(now -> {
            var isReliedOn = EligibleReplicas.in(image).holders(now).contains(brokerId);
            if (isReliedOn || !reason.equals(MISSING)) {
                lines.add("the log of %s %s. %s".formatted(partition.topicPartition(), reason,
                        now.replicas().size() == 1 ? "It has no other replica, so it continues, and what it lacks is lost"
                                : "The replica with the most recent log leads; a record that no replica has is lost"));
            }
        }));
        lines.stream().limit(MOST_LINES).forEach(LOG::warn);
        if (lines.size() > MOST_LINES) {
            LOG.warn("{} more logs lack records", lines.size() - MOST_LINES);
        }
    }

    /** Returns the records that tell the cluster. This broker must be fenced, unless it works alone. */
    List<MetadataRecord> records(MetadataImage image) {
        return reasons.keySet().stream().flatMap(partition -> image.partition(partition).stream())
                .flatMap(now -> now.leader() == brokerId ? Stream.of(inNewEpoch(now))
                        : EligibleLeaders.afterLoss(image, now, brokerId).stream()).toList();
    }

    /** Returns the records that begin a new leader epoch in each partition that a broker leads. */
    static List<MetadataRecord> newEpochs(int brokerId, MetadataImage image) {
        return image.topics().values().stream().flatMap(topic -> topic.partitions().values().stream())
                .filter(now -> now.leader() == brokerId).map(LostLogs::inNewEpoch).toList();
    }

    /** New records will get the offsets of the lost ones. Consumers and share groups tell them apart by their leader epoch. */
    private static MetadataRecord inNewEpoch(PartitionRecord now) {
        return now.withLeader(now.leader(), now.isr());
    }
}
