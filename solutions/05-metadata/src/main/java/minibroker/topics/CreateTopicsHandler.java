package minibroker.topics;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import java.util.LinkedHashMap;
import java.util.List;
import minibroker.metadata.ClusterMetadata;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataRecord;
import minibroker.runtime.EventLoop;
import minibroker.wire.ApiContext;
import minibroker.wire.ApiHandler;
import minibroker.wire.Responder;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicConfigs;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResultCollection;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.CreateTopicsRequest;
import org.apache.kafka.common.requests.CreateTopicsResponse;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Handles CreateTopics. The response is sent after the new topics are committed, so the client can use them immediately.
 * {@link TopicCreation} decides which topics can be created.
 */
public final class CreateTopicsHandler implements ApiHandler {
    private final EventLoop loop;
    private final ClusterMetadata metadata;
    private final ConfigEntries entries;
    private final TopicCreation creation;

    public CreateTopicsHandler(EventLoop loop, ClusterMetadata metadata, Configuration configuration, TopicCreation creation) {
        this.loop = loop;
        this.metadata = metadata;
        this.entries = ConfigEntries.forCreateTopics(configuration);
        this.creation = creation;
    }

    @Override
    public void handle(ApiContext context, AbstractRequest body, Responder responder) {
        var request = ((CreateTopicsRequest) body).data();
        var topics = request.topics().stream()
                .collect(groupingBy(CreatableTopic::name, LinkedHashMap::new, toList())).values();
        // Kafka rejects the others before it asks the controller, so they neither time out nor count for the limit.
        var possible = topics.stream()
                .filter(topic -> topic.size() == 1 && !topic.get(0).name().equals(Topic.CLUSTER_METADATA_TOPIC_NAME))
                .map(topic -> topic.get(0))
                .toList();
        var tooMany = partitions(possible) > TopicCreation.MAX_PARTITIONS_PER_REQUEST;
        new AdminResponse(loop, possible.isEmpty() ? AdminResponse.NO_TIMEOUT : request.timeoutMs(), body, responder).decide(
                metadata, topics, request.validateOnly(),
                (image, topic) -> newTopic(context, image, TopicCreation.onlyOne(topic), tooMany),
                (image, topic, error) -> result(context, image, topic.get(0).name(), error),
                results -> new CreateTopicsResponse(new CreateTopicsResponseData()
                        .setTopics(new CreatableTopicResultCollection(results.iterator()))));
    }

    private static long partitions(List<CreatableTopic> topics) {
        return topics.stream()
                .mapToLong(topic -> topic.assignments().isEmpty() ? topic.numPartitions() : topic.assignments().size())
                .filter(count -> count > 0)
                .sum();
    }

    private List<MetadataRecord> newTopic(ApiContext context, MetadataImage image, CreatableTopic topic, boolean tooMany) {
        if (!mayCreate(context, topic.name())) {
            throw Errors.TOPIC_AUTHORIZATION_FAILED.exception("Authorization failed.");
        }
        if (tooMany) {
            throw Errors.POLICY_VIOLATION.exception("Excessively large number of partitions per request.");
        }
        return creation.decide(image, topic);
    }

    static boolean mayCreate(ApiContext context, String topic) {
        return context.allows(AclOperation.CREATE, ResourceType.CLUSTER, AuthorizedOperations.CLUSTER_NAME)
                || context.allows(AclOperation.CREATE, ResourceType.TOPIC, topic);
    }

    private CreatableTopicResult result(ApiContext context, MetadataImage image, String name, ApiError error) {
        var result = new CreatableTopicResult().setName(name).setErrorCode(error.error().code()).setErrorMessage(error.message());
        if (error.isFailure()) {
            return result;
        }
        var topic = image.topic(name).orElseThrow();
        result.setTopicId(topic.id());
        if (!context.allows(AclOperation.DESCRIBE_CONFIGS, ResourceType.TOPIC, name)) {
            return result.setTopicConfigErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code());
        }
        for (var entry : entries.ofTopic(image, name)) {
            result.configs().add(new CreatableTopicConfigs()
                    .setName(entry.name())
                    .setValue(entry.value())
                    .setConfigSource(entry.configSource())
                    .setIsSensitive(entry.isSensitive()));
        }
        return result.setNumPartitions(topic.partitions().size()).setReplicationFactor((short) topic.replicationFactor());
    }
}
