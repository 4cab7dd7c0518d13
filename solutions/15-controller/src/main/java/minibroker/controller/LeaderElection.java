package minibroker.controller;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import minibroker.metadata.EligibleReplicas;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataRecord;
import minibroker.metadata.MetadataRecord.PartitionRecord;

/**
 * Runs a {@link PartitionElection} for every partition of the cluster. If that finds no leader, {@link LogComparison} may.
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
                var changed = clean(next, now);
                if (changed.leader() == NOBODY && uncleanAllowed.test(topic.name()) && canBeUnclean(next, now)) {
                    records.addAll(unclean(next, now));
                } else if (!changed.equals(now)) {
                    records.add(changed);
                }
            }
        }
        return records;
    }

    /** Elects an in-sync replica, or else a candidate that has all committed records. */
    private static PartitionRecord clean(MetadataImage image, PartitionRecord now) {
        var next = now.isr().isEmpty() ? now : of(image, now).clean(now);
        if (next.leader() != NOBODY || !EligibleReplicas.in(image).hasAny(now.topicId(), now.partition())) {
            return next;
        }
        var leader = LogComparison.leader(image, now);
        return leader == NOBODY ? next : now.withLeader(leader, List.of(leader));
    }

    static boolean canBeUnclean(MetadataImage image, PartitionRecord now) {
        return now.replicas().stream().anyMatch(id -> image.isOnline(now, id));
    }

    /**
     * Stops waiting for the replicas that are offline. If several others are online, they compare their logs first, so the
     * partition gets its leader with a later change. Only if {@link #canBeUnclean}.
     */
    static List<MetadataRecord> unclean(MetadataImage image, PartitionRecord now) {
        var clean = clean(image, now);
        var online = now.replicas().stream().filter(id -> image.isOnline(now, id)).toList();
        if (clean.leader() != NOBODY) {
            return List.of(clean);
        }
        if (online.size() == 1) {
            return List.of(now.isr().isEmpty() ? now.withLeader(online.get(0), online) : of(image, now).unclean(now));
        }
        var records = new ArrayList<MetadataRecord>(clean.equals(now) ? List.of() : List.of(clean));
        records.addAll(LogComparison.withoutOffline(image, clean));
        return records;
    }
}
