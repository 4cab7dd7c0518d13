package minibroker.metadata;

import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;
import minibroker.metadata.MetadataImage.Resource;
import minibroker.metadata.MetadataImage.Topic;
import minibroker.metadata.MetadataRecord.ResourceKind;
import org.apache.kafka.common.Uuid;

/**
 * Remembers the ids of deleted topics in the image, so that a broker that was down can delete their logs. That a topic is missing
 * proves nothing, because the metadata may have been lost, and a snapshot does not contain the deletion's record.
 *
 * <p><b>Invariant:</b> an id is kept for the next {@value #KEPT} deletions, and after that for as long as a broker with one of
 * the topic's replicas is fenced, up to {@value #KEPT_AT_MOST} deletions. A broker that finds no id here keeps the log.
 *
 * <p>The ids are stored as settings that older releases ignore, with the number of the deletion and the brokers that had
 * replicas: {@code TOPIC_ID=4711,1,2,3}. Kafka keeps no such list.
 */
public final class DeletedTopics {
    static final int KEPT = 1_000;
    static final int KEPT_AT_MOST = 5_000;

    private static final Resource RESOURCE = new Resource(ResourceKind.BROKER, "deleted-topics");
    private static final String COUNT = "count";
    private static final int DELETIONS_PER_SEARCH = 100;

    private DeletedTopics() {}

    /** Returns true if the topic with this id was certainly deleted. */
    public static boolean contains(MetadataImage image, Uuid topicId) {
        return entries(image).containsKey(topicId.toString()) && image.topic(topicId).isEmpty();
    }

    /** Returns the image that also remembers this topic. */
    static MetadataImage add(MetadataImage image, Topic deleted) {
        var number = Long.parseLong(entries(image).getOrDefault(COUNT, "0")) + 1;
        var brokers = deleted.partitions().values().stream().flatMap(partition -> partition.replicas().stream())
                .distinct().map(id -> "," + id).collect(Collectors.joining());
        var added = image.withConfig(RESOURCE, COUNT, Long.toString(number))
                .withConfig(RESOURCE, deleted.id().toString(), number + brokers);
        return number % DELETIONS_PER_SEARCH == 0 ? forgetOld(added, number) : added;
    }

    private static MetadataImage forgetOld(MetadataImage image, long count) {
        var rest = image;
        for (var entry : entries(image).entrySet()) {
            var numbers = entry.getValue().split(",");
            var isAwaited = Arrays.stream(numbers).skip(1).anyMatch(id -> isFenced(image, id));
            if (count - Long.parseLong(numbers[0]) >= (isAwaited ? KEPT_AT_MOST : KEPT)) {
                rest = rest.withConfig(RESOURCE, entry.getKey(), null);
            }
        }
        return rest;
    }

    private static boolean isFenced(MetadataImage image, String brokerId) {
        return image.broker(Integer.parseInt(brokerId)).filter(MetadataImage.Broker::fenced).isPresent();
    }

    private static Map<String, String> entries(MetadataImage image) {
        return image.configOf(RESOURCE.kind(), RESOURCE.name());
    }
}
