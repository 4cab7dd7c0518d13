package minibroker.metadata;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import minibroker.metadata.MetadataImage.Resource;
import minibroker.metadata.MetadataImage.Topic;
import minibroker.metadata.MetadataRecord.ConfigRecord;
import minibroker.metadata.MetadataRecord.ResourceKind;
import org.apache.kafka.common.Uuid;

/**
 * Remembers the ids of deleted topics in the image, so that a broker that was down can delete their logs. That a topic is missing
 * proves nothing, because the metadata may have been lost, and a snapshot does not contain the deletion's record.
 *
 * <p><b>Invariant:</b> an id is kept for a broker until it confirms the deletion, or for {@value #KEPT} further deletions. After
 * that, the broker keeps any log with this id, because an operator may have put it back.
 *
 * <p>The ids are stored as settings that no client can name, with the number of the deletion and the brokers that haven't
 * confirmed it: {@code TOPIC_ID=4711,1,2,3}. Kafka keeps no such list.
 */
public final class DeletedTopics {
    static final int KEPT = 5_000;

    private static final Resource RESOURCE = new Resource(ResourceKind.BROKER, "deleted-topics");
    private static final String COUNT = "count";
    private static final int DELETIONS_PER_SEARCH = 100;
    private static final int MAX_CONFIRMATIONS = 500;

    private DeletedTopics() {}

    /** Returns true if the topic with this id was certainly deleted, and this broker has yet to confirm that. */
    public static boolean awaits(MetadataImage image, Uuid topicId, int brokerId) {
        return names(entries(image).getOrDefault(topicId.toString(), ""), brokerId) && image.topic(topicId).isEmpty();
    }

    /** Returns the records with which a broker confirms some deletions. It must have removed their folders. */
    public static List<MetadataRecord> confirmations(MetadataImage image, int brokerId) {
        return entries(image).entrySet().stream().filter(entry -> names(entry.getValue(), brokerId)).limit(MAX_CONFIRMATIONS)
                .<MetadataRecord>map(entry -> {
                    var rest = entry.getValue().replaceFirst("," + brokerId + "\\b", "");
                    return new ConfigRecord(RESOURCE.kind(), RESOURCE.name(), entry.getKey(), rest.contains(",") ? rest : null);
                }).toList();
    }

    /** Returns the image that also remembers this topic. Any broker may still have a replica that was moved away. */
    static MetadataImage add(MetadataImage image, Topic deleted) {
        var number = Long.parseLong(entries(image).getOrDefault(COUNT, "0")) + 1;
        var brokers = image.brokers().keySet().stream().map(id -> "," + id).collect(Collectors.joining());
        var added = image.withConfig(RESOURCE, COUNT, Long.toString(number))
                .withConfig(RESOURCE, deleted.id().toString(), number + brokers);
        return number % DELETIONS_PER_SEARCH == 0 ? forgetOld(added, number) : added;
    }

    private static MetadataImage forgetOld(MetadataImage image, long count) {
        var rest = image;
        for (var entry : entries(image).entrySet()) {
            if (count - Long.parseLong(entry.getValue().split(",")[0]) >= KEPT) {
                rest = rest.withConfig(RESOURCE, entry.getKey(), null);
            }
        }
        return rest;
    }

    private static boolean names(String entry, int brokerId) {
        return (entry + ",").contains("," + brokerId + ",");
    }

    private static Map<String, String> entries(MetadataImage image) {
        return image.configOf(RESOURCE.kind(), RESOURCE.name());
    }
}
