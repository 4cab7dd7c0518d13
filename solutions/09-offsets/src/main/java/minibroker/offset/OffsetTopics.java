package minibroker.offset;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataImage.Topic;
import org.apache.kafka.common.Uuid;

/**
 * Remembers the ids of the topics in which each group has offsets, to find the offsets of deleted topics. They would mean nothing
 * in a new topic with the same name.
 *
 * <p>Kafka stores the id with each offset. Our records have only the name, so a new coordinator takes the ids from
 * {@link CoordinatorLog#imageOfRecords}. It cannot notice that a topic was both deleted and created again before that image.
 */
final class OffsetTopics {
    private final CoordinatorLog log;
    private final Map<String, Map<String, Uuid>> idsByGroup = new LinkedHashMap<>();      // by name; ZERO_UUID if it was gone

    OffsetTopics(CoordinatorLog log) {
        this.log = log;
    }

    /** Notes the topic of an offset that is being replayed. A known id stays until {@link #forget} is called. */
    void add(String groupId, String topic) {
        idsByGroup.computeIfAbsent(groupId, id -> new TreeMap<>())
                .computeIfAbsent(topic, name -> idIn(log.imageOfRecords(groupId), name));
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

    private static Uuid idIn(MetadataImage image, String topic) {
        return image.topic(topic).map(Topic::id).orElse(Uuid.ZERO_UUID);
    }
}
