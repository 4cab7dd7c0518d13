package minibroker.reassignment;

import java.util.List;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataRecord;
import org.apache.kafka.common.Uuid;

/**
 * The replicas of a partition are being moved. Kafka stores the added and the removed replicas in the partition's own record.
 *
 * @param original the replicas before the move, to which a cancellation returns
 * @param target   the replicas after the move, the preferred leader first
 */
public record ReassignmentRecord(Uuid topicId, int partition, List<Integer> original, List<Integer> target)
        implements MetadataRecord {

    /** The move is complete or cancelled, or its topic was deleted. */
    public record Ended(Uuid topicId, int partition) implements MetadataRecord {
        @Override
        public MetadataImage applyTo(MetadataImage image) {
            return image.withPart(Reassignments.in(image).without(topicId, partition));
        }
    }

    public ReassignmentRecord {
        original = List.copyOf(original);
        target = List.copyOf(target);
    }

    @Override
    public MetadataImage applyTo(MetadataImage image) {
        return image.withPart(Reassignments.in(image).with(this));
    }

    @Override
    public boolean isGrowth() {
        return true;
    }

    Ended ended() {
        return new Ended(topicId, partition);
    }
}
