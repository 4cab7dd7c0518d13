package minibroker.offset;

import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataImage.Topic;
import minibroker.record.RecordHeader;
import org.apache.kafka.common.Uuid;

/**
 * Remembers the ids of the topics in which each group has offsets, to find the offsets of deleted topics. They would mean nothing
 * in a new topic with the same name.
 *
 * <p>The record of an offset has its topic's id in the header {@code id}, as 16 bytes. Kafka has it in a later version of the
 * value. A record without the header belongs to the topic that has its name in {@link CoordinatorLog#imageOfRecords}.
 */
final class OffsetTopics {

    private static final String HEADER = "id";
    private static final int ID_BYTES = 2 * Long.BYTES;
    private final CoordinatorLog log;
    private final Map<String, Map<String, Uuid>> idsByGroup = new LinkedHashMap<>();      // by name; ZERO_UUID if it was gone

    OffsetTopics(CoordinatorLog log) {
        this.log = log;
    }

    /** Returns the headers for a new offset in this topic. */
    List<RecordHeader> headers(String topic) {
        var id = idIn(log.image(), topic);
        return List.of(new RecordHeader(HEADER,
                ByteBuffer.allocate(ID_BYTES).putLong(id.getMostSignificantBits()).putLong(id.getLeastSignificantBits()).flip()));
    }

    /** Notes the topic of an offset that is being replayed. Those in an earlier topic with this name are deleted by then. */
    void add(String groupId, String topic, List<RecordHeader> headers) {
        idsByGroup.computeIfAbsent(groupId, id -> new TreeMap<>())
                .put(topic, idIn(headers).orElseGet(() -> idIn(log.imageOfRecords(groupId), topic)));
    }

    /** Returns true if the group's offsets with this topic name belong to a topic that was deleted. */
    boolean isDeleted(String groupId, String topic) {
        var id = idsByGroup.getOrDefault(groupId, Map.of()).get(topic);
        return id != null && log.image().topic(id).isEmpty();
    }

    Set<String> deleted(String groupId) {
        var names = new TreeSet<String>();
        idsByGroup.getOrDefault(groupId, Map.of()).keySet().stream().filter(name -> isDeleted(groupId, name)).forEach(names::add);
        return names;
    }

    List<String> groupIds(Predicate<String> wanted) {
        return idsByGroup.keySet().stream().filter(wanted).toList();
    }

    /** Forgets topics in which the group has no offsets any more. */
    void forget(String groupId, Predicate<String> topics) {
        idsByGroup.computeIfPresent(groupId, (id, ids) -> {
            ids.keySet().removeIf(topics);
            return ids.isEmpty() ? null : ids;
        });
    }

    void drop(Predicate<String> groupIds) {
        idsByGroup.keySet().removeIf(groupIds);
    }

    private static Optional<Uuid> idIn(List<RecordHeader> headers) {
        return headers.stream().filter(header -> header.key().equals(HEADER)).map(RecordHeader::value)
                .filter(bytes -> bytes != null && bytes.remaining() == ID_BYTES).findFirst()
                .map(ByteBuffer::slice).map(bytes -> new Uuid(bytes.getLong(), bytes.getLong()));
    }

    private static Uuid idIn(MetadataImage image, String topic) {
        return image.topic(topic).map(Topic::id).orElse(Uuid.ZERO_UUID);
    }
}
