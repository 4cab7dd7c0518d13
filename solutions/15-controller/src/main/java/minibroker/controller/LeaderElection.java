package minibroker.controller;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataRecord;
import minibroker.metadata.MetadataRecord.PartitionRecord;

/**
 * Runs a {@link PartitionElection} for every partition of the cluster.
 *
 * <p>The result depends only on the image, so it does not matter who asks, or how often: a broker that stops, one that starts, or
 * the controller twice a second. Kafka: {@code ReplicationControlManager}.
 */
public final class LeaderElection {
    /** The leader of a partition without one. */
    public static final int NOBODY = -1;

    private LeaderElection() {}

    /** Returns the election for one partition. A replica whose directory has failed counts like one whose broker is fenced. */
    public static PartitionElection of(MetadataImage image, PartitionRecord partition) {
        return new PartitionElection(replica -> image.isOnline(partition, replica));
    }

    /**
     * Returns {@code first}, and then the changes of partitions that follow from it, because it makes brokers available or not.
     *
     * @param uncleanAllowed whether a topic prefers a new leader to its records ({@code unclean.leader.election.enable})
     */
    public static List<MetadataRecord> after(List<? extends MetadataRecord> first, MetadataImage image,
            Predicate<String> uncleanAllowed) {
        var records = new ArrayList<MetadataRecord>(first);
        var next = image;
        for (var record : first) {
            next = next.with(record);
        }
        for (var topic : next.topics().values()) {
            for (var now : topic.partitions().values()) {
                var election = of(next, now);
                var changed = election.clean(now);
                if (changed.leader() == NOBODY && uncleanAllowed.test(topic.name())) {
                    changed = election.unclean(now);
                }
                if (!changed.equals(now)) {
                    records.add(changed);
                }
            }
        }
        return records;
    }
}
