package minibroker.reassignment;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataRecord;
import minibroker.metadata.MetadataRecord.PartitionRecord;
import org.apache.kafka.common.Uuid;
import org.pcollections.TreePMap;

/** The moves that are in progress, at most one for each partition. Immutable, because it is a part of the metadata image. */
public record Reassignments(TreePMap<String, ReassignmentRecord> byPartition) implements MetadataImage.Part {
    private static final Reassignments NONE = new Reassignments(TreePMap.empty());

    public static Reassignments in(MetadataImage image) {
        return image.part(Reassignments.class).orElse(NONE);
    }

    Collection<ReassignmentRecord> all() {
        return byPartition.values();
    }

    public Optional<ReassignmentRecord> find(Uuid topicId, int partition) {
        return byPartition.isEmpty() ? Optional.empty() : Optional.ofNullable(byPartition.get(key(topicId, partition)));
    }

    public boolean isMoving(PartitionRecord partition) {
        return find(partition.topicId(), partition.partition()).isPresent();
    }

    /** Returns the replicas that a move is adding to this partition; none if there is no move. */
    public List<Integer> adding(PartitionRecord partition) {
        return find(partition.topicId(), partition.partition()).stream()
                .flatMap(move -> move.target().stream().filter(replica -> !move.original().contains(replica))).toList();
    }

    /** Returns true if a move will remove replicas from this partition, and all that it adds are in sync. */
    public boolean isAboutToRemove(PartitionRecord partition) {
        return find(partition.topicId(), partition.partition()).filter(move -> !move.target().containsAll(partition.replicas()))
                .isPresent() && partition.isr().containsAll(adding(partition));
    }

    Reassignments with(ReassignmentRecord move) {
        return new Reassignments(byPartition.plus(key(move.topicId(), move.partition()), move));
    }

    Reassignments without(Uuid topicId, int partition) {
        return new Reassignments(byPartition.minus(key(topicId, partition)));
    }

    private static String key(Uuid topicId, int partition) {
        return topicId + "-" + partition;
    }

    @Override
    public List<MetadataRecord> toRecords() {
        return List.copyOf(all());
    }
}
