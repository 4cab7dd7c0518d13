package minibroker.controller;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;
import minibroker.metadata.Candidates;
import minibroker.metadata.EligibleReplicas;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataRecord;
import minibroker.metadata.MetadataRecord.PartitionRecord;

/**
 * Runs a {@link PartitionElection} for every partition of the cluster. If that finds no leader, {@link Eligibility} may.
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
                if (changed.leader() == NOBODY && uncleanAllowed.test(topic.name())) {
                    changed = unclean(next, now);
                }
                if (!changed.equals(now)) {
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
        var stored = EligibleReplicas.in(image).of(now);
        var leader = new Eligibility(now, stored.candidates()).leader(id -> image.isOnline(now, id), stored.logEnds());
        return leader == NOBODY ? next : now.withLeader(leader, List.of(leader));
    }

    /** Stops waiting for replicas that are not available. Of the others, a candidate loses the fewest records. */
    static PartitionRecord unclean(MetadataImage image, PartitionRecord now) {
        var stored = EligibleReplicas.in(image).of(now);
        if (stored.candidates().equals(Candidates.NONE)) {
            return of(image, now).unclean(now);
        }
        var online = now.replicas().stream().filter(id -> image.isOnline(now, id)).toList();
        var reports = new TreeMap<>(stored.logEnds());
        reports.keySet().retainAll(online);
        var present = new Candidates(stored.candidates().eligible().stream().filter(online::contains).toList(),
                List.copyOf(reports.keySet()));
        var best = new Eligibility(now.withIsr(List.of()), present).leader(online::contains, reports);
        if (best == NOBODY && online.stream().noneMatch(stored.candidates()::contains)) {      // otherwise its report comes soon
            best = online.stream().findFirst().orElse(NOBODY);
        }
        return best == NOBODY ? clean(image, now) : now.withLeader(best, List.of(best));
    }
}
