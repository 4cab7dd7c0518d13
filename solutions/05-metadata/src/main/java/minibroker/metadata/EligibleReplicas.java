package minibroker.metadata;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import minibroker.metadata.MetadataRecord.PartitionRecord;
import org.apache.kafka.common.Uuid;
import org.pcollections.TreePMap;

/**
 * The {@link Candidates} of all partitions that have any. Layer 15 maintains them.
 *
 * <p><b>Invariant:</b> the high watermark of a partition does not move while it has candidates. That is why they still have all
 * committed records, although nobody waits for them. Kafka stores both lists in its {@code PartitionRecord}.
 */
public record EligibleReplicas(TreePMap<Uuid, TreePMap<Integer, CandidatesRecord>> byTopic) implements MetadataImage.Part {
    private static final EligibleReplicas NONE = new EligibleReplicas(TreePMap.empty());

    /**
     * A partition has these candidates, and no others.
     *
     * @param logEnds what the replicas have reported since the partition lost its leader, by broker
     */
    public record CandidatesRecord(Uuid topicId, int partition, Candidates candidates, Map<Integer, LogEnd> logEnds)
            implements MetadataRecord {
        /** Sorts the reports, so that all brokers write the same bytes. */
        public CandidatesRecord {
            logEnds = Collections.unmodifiableMap(new TreeMap<>(logEnds));
        }

        /** Returns the next record of this partition. It keeps only the reports of replicas that remain last known. */
        public CandidatesRecord with(Candidates next, Map<Integer, LogEnd> reported) {
            var kept = new TreeMap<>(reported);
            kept.keySet().retainAll(next.lastKnown());
            return new CandidatesRecord(topicId, partition, next, kept);
        }

        /** Returns the next record of this partition, with one more report or a newer one. */
        public CandidatesRecord reported(int brokerId, LogEnd end) {
            var reports = new TreeMap<>(logEnds);
            reports.put(brokerId, end);
            return new CandidatesRecord(topicId, partition, candidates, reports);
        }

        @Override
        public MetadataImage applyTo(MetadataImage image) {
            var topics = in(image).byTopic();
            var before = topics.getOrDefault(topicId, TreePMap.empty());
            var after = candidates.equals(Candidates.NONE) ? before.minus(partition) : before.plus(partition, this);
            return image.withPart(new EligibleReplicas(after.isEmpty() ? topics.minus(topicId) : topics.plus(topicId, after)));
        }
    }

    /** Returns the candidates of all partitions. */
    public static EligibleReplicas in(MetadataImage image) {
        return image.part(EligibleReplicas.class).orElse(NONE);
    }

    /** Returns true if the partition has candidates. */
    public boolean hasAny(Uuid topicId, int partition) {
        return byTopic.containsKey(topicId) && byTopic.get(topicId).containsKey(partition);
    }

    /** Returns the record of a partition; one with empty lists if it has no candidates. */
    public CandidatesRecord of(PartitionRecord state) {
        return hasAny(state.topicId(), state.partition()) ? byTopic.get(state.topicId()).get(state.partition())
                : new CandidatesRecord(state.topicId(), state.partition(), Candidates.NONE, Map.of());
    }

    /** Returns the replicas that are in sync, or candidates. All others may have missed committed records. */
    public List<Integer> holders(PartitionRecord state) {
        var candidates = of(state).candidates();
        return state.replicas().stream().filter(id -> state.isr().contains(id) || candidates.contains(id)).toList();
    }

    /** Returns true if {@code next} continues with a replica that is not certain to have all committed records. */
    public boolean isRecovery(PartitionRecord now, PartitionRecord next) {
        return !next.isr().isEmpty() && Collections.disjoint(now.isr(), next.isr())
                && Collections.disjoint(of(now).candidates().eligible(), next.isr());
    }

    /**
     * Returns true if the change is a recovery without one of the {@link #holders}, whose log may have been the best.
     *
     * @param after shows which replicas are online
     */
    public boolean isUnclean(PartitionRecord now, PartitionRecord next, MetadataImage after) {
        return isRecovery(now, next) && !holders(now).stream().allMatch(id -> after.isOnline(now, id));
    }

    /** Returns the records of all partitions with candidates. Their topics may have been deleted. */
    public List<CandidatesRecord> all() {
        return byTopic.values().stream().flatMap(partitions -> partitions.values().stream()).toList();
    }

    @Override
    public List<MetadataRecord> toRecords() {
        return List.copyOf(all());
    }
}
