package minibroker.topics;

import java.util.List;
import java.util.TreeMap;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataRecord;
import minibroker.metadata.MetadataRecord.PartitionRecord;
import org.apache.kafka.common.errors.PolicyViolationException;

/**
 * Limits how many partitions a broker has. It must open all that the metadata gives it, at each start, so too many have to be
 * refused before they are committed. Kafka has no such limit.
 *
 * <p>The broker that decides about a request knows only its own heap and files, and assumes that the others have the same.
 *
 * @param cause says where the limit comes from, and how to raise it
 */
public record PartitionLimit(long maxPerBroker, String cause) {
    public static final PartitionLimit NONE = new PartitionLimit(Integer.MAX_VALUE, "no limit");

    /** Twice what a partition takes, because the broker needs memory for its clients, too. */
    private static final int HEAP_BYTES_PER_PARTITION = 12 << 10;

    /** Returns the lower of two limits. A quarter of the files is left for connections and for further segments. */
    public static PartitionLimit of(long heapBytes, long maxOpenFiles) {
        var byHeap = heapBytes / HEAP_BYTES_PER_PARTITION;
        var byFiles = maxOpenFiles / 4 * 3;
        return byHeap <= byFiles
                ? new PartitionLimit(byHeap, "a heap of " + (heapBytes >> 20) + " MiB (-Xmx)")
                : new PartitionLimit(byFiles, "a limit of " + maxOpenFiles + " open files (ulimit -n)");
    }

    /**
     * Returns the records, or throws a {@link PolicyViolationException} if they add replicas to a broker that has no room for
     * them. A broker that is above the limit may keep its replicas, and give them away.
     */
    public <R extends MetadataRecord> List<R> checked(MetadataImage image, List<R> records) {
        var added = new TreeMap<Integer, Integer>();
        for (var record : records) {
            if (record instanceof PartitionRecord now) {
                var before = image.topic(now.topicId()).flatMap(topic -> topic.partition(now.partition()))
                        .map(PartitionRecord::replicas).orElse(List.of());
                now.replicas().stream().filter(id -> !before.contains(id)).forEach(id -> added.merge(id, 1, Integer::sum));
            }
        }
        added.forEach((id, count) -> {
            if (count > room(image, id)) {
                throw new PolicyViolationException("Broker %d would have %d partitions, but %s allows only %d."
                        .formatted(id, image.replicas().getOrDefault(id, 0) + count, cause, maxPerBroker));
            }
        });
        return records;
    }

    /** Returns how many more partitions a broker may get. */
    long room(MetadataImage image, int brokerId) {
        return Math.max(0, maxPerBroker - image.replicas().getOrDefault(brokerId, 0));
    }
}
