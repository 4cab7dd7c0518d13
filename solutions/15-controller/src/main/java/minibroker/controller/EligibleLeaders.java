package minibroker.controller;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToIntBiFunction;
import minibroker.metadata.Candidates;
import minibroker.metadata.EligibleReplicas;
import minibroker.metadata.EligibleReplicas.CandidatesRecord;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataRecord;
import minibroker.metadata.MetadataRecord.PartitionRecord;

/**
 * Turns the decisions of {@link Eligibility} into metadata records, for all partitions. With {@code min.insync.replicas=2}:
 *
 * <pre>
 *                              leader   isr      eligible   last known
 *   3 is fenced                1        [1, 2]                           3 will miss records
 *   2 is fenced                1        [1]      [2]                     nothing is committed from here on
 *   1 returns from a crash     none     []       [2]        [1]          so the partition waits for 2
 *   2 returns from a crash     none     []                  [1, 2]       so LogComparison decides
 *   the log of 2 is ahead      2        [2]                 [1]
 *   1 has caught up            2        [2, 1]
 * </pre>
 *
 * @param brokerId          this broker
 * @param minInSyncReplicas returns the setting of the topic with this name
 */
public record EligibleLeaders(int brokerId, ToIntBiFunction<MetadataImage, String> minInSyncReplicas) {
    /**
     * Returns the records of any change, together with the new candidates of its partitions. So the code that fences a broker,
     * drops a slow follower or moves a replica need not know about candidates.
     *
     * <p>Brokers apply one record after the other. The first candidates of a partition come before its new state, and later
     * changes after it, so that its leader never sees the state without them.
     */
    public List<MetadataRecord> withCandidates(MetadataImage image, List<MetadataRecord> records) {
        var amended = new ArrayList<MetadataRecord>();
        var minimums = new TreeMap<String, Integer>();                     // parsing the settings of a topic is slow
        var current = image;
        for (var record : records) {
            var step = List.of(record);
            if (record instanceof PartitionRecord next) {
                amended.addAll(Recoveries.before(next, current));
                var stored = EligibleReplicas.in(current).of(next);
                var changed = candidatesFor(current, next, minimums);
                if (!changed.equals(stored)) {
                    step = stored.candidates().equals(Candidates.NONE) ? List.of(changed, next) : List.of(next, changed);
                }
            }
            for (var each : step) {
                amended.add(each);
                current = current.with(each);
            }
        }
        return amended;
    }

    private CandidatesRecord candidatesFor(MetadataImage image, PartitionRecord next, Map<String, Integer> minimums) {
        var stored = EligibleReplicas.in(image).of(next);
        var topic = image.topic(next.topicId()).orElseThrow();
        var now = topic.partition(next.partition()).orElse(null);
        if (now == null || next.isr().size() == next.replicas().size()
                || EligibleReplicas.in(image).isUnclean(now, next, image)) {
            return stored.with(Candidates.NONE, Map.of());
        }
        var lists = new Eligibility(now, stored.candidates()).afterChange(next.isr(), minimum(image, topic.name(), minimums));
        return stored.with(among(next.replicas(), lists), next.leader() == LeaderElection.NOBODY ? stored.logEnds() : Map.of());
    }

    private int minimum(MetadataImage image, String topic, Map<String, Integer> known) {
        return known.computeIfAbsent(topic, name -> minInSyncReplicas.applyAsInt(image, name));
    }

    private static Candidates among(List<Integer> replicas, Candidates lists) {
        return new Candidates(replicas.stream().filter(lists.eligible()::contains).toList(),
                replicas.stream().filter(lists.lastKnown()::contains).toList());
    }

    // ---- what a broker says about its own logs ----

    /** Returns the records with which this broker says that it may have lost the end of its logs. It must be fenced. */
    public List<MetadataRecord> afterCrash(MetadataImage image) {
        var records = new ArrayList<MetadataRecord>();
        image.topics().values().forEach(topic -> topic.partitions().values().forEach(now -> {
            if (dependsOn(image, now, brokerId)) {
                var lists = new Eligibility(now, EligibleReplicas.in(image).of(now).candidates()).afterCrash(brokerId);
                records.addAll(withdraw(image, now, brokerId, lists));
            }
        }));
        return records;
    }

    /**
     * Returns the records for a replica whose log is gone, or shorter than it was. If no other replica is in sync or a candidate,
     * any of them may have the most records, so the partition waits for all.
     */
    public static List<MetadataRecord> afterLoss(MetadataImage image, PartitionRecord now, int brokerId) {
        if (!dependsOn(image, now, brokerId)) {
            return List.of();
        }
        var others = now.replicas().stream().filter(id -> id != brokerId).toList();
        return withdraw(image, now, brokerId, EligibleReplicas.in(image).holders(now).equals(List.of(brokerId))
                ? new Candidates(List.of(), now.replicas()) : among(others, EligibleReplicas.in(image).of(now).candidates()));
    }

    /** Returns true if the metadata says something about this broker's log. A sole replica leads with whatever it has. */
    private static boolean dependsOn(MetadataImage image, PartitionRecord now, int brokerId) {
        var eligible = EligibleReplicas.in(image);
        return now.replicas().size() > 1
                && (eligible.holders(now).contains(brokerId) || eligible.of(now).logEnds().containsKey(brokerId));
    }

    /** The candidates come last, because {@link #withCandidates} takes each replica that leaves for a complete one. */
    private static List<MetadataRecord> withdraw(MetadataImage image, PartitionRecord now, int brokerId, Candidates lists) {
        var stored = EligibleReplicas.in(image).of(now);
        var logEnds = new TreeMap<>(stored.logEnds());
        logEnds.remove(brokerId);
        var candidates = stored.with(among(now.replicas(), lists), logEnds);
        var isr = now.isr().stream().filter(id -> id != brokerId).toList();
        return isr.equals(now.isr()) ? List.of(candidates) : List.of(withIsr(now, brokerId, isr), candidates);
    }

    private static PartitionRecord withIsr(PartitionRecord now, int leaving, List<Integer> isr) {
        return now.leader() == leaving ? now.withLeader(LeaderElection.NOBODY, isr) : now.withIsr(isr);
    }

    /** Returns the records that remove what is no longer needed, for example after a topic's minimum was lowered. */
    public List<MetadataRecord> due(MetadataImage image) {
        var records = new ArrayList<MetadataRecord>(Recoveries.ended(image, brokerId));
        var minimums = new TreeMap<String, Integer>();
        for (var stored : EligibleReplicas.in(image).all()) {
            var name = image.partition(stored.topicId(), stored.partition());
            var now = name.flatMap(image::partition).orElse(null);
            if (now == null || now.leader() == brokerId && now.isr().size() >= minimum(image, name.get().topic(), minimums)) {
                records.add(stored.with(Candidates.NONE, Map.of()));
            }
        }
        return records;
    }
}
