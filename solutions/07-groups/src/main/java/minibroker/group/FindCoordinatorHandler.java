package minibroker.group;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import minibroker.metadata.ClusterMetadata;
import minibroker.metadata.MetadataImage;
import minibroker.topics.AutoTopicCreation;
import minibroker.wire.ApiContext;
import minibroker.wire.ApiHandler;
import minibroker.wire.Responder;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.FindCoordinatorResponseData.Coordinator;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.FindCoordinatorRequest;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;
import org.apache.kafka.common.requests.FindCoordinatorResponse;
import org.apache.kafka.common.resource.ResourceType;

/**
 * FindCoordinator: tells clients which broker coordinates a group. It is the leader of the partition that stores the group. The
 * first request creates the topic; until it exists, clients retry.
 */
public final class FindCoordinatorHandler implements ApiHandler {
    private final ClusterMetadata metadata;
    private final AutoTopicCreation creation;
    private final Map<CoordinatorType, CoordinatorTopic> topics;

    /** @param topics the topic of each kind of coordinator that exists */
    public FindCoordinatorHandler(ClusterMetadata metadata, AutoTopicCreation creation,
            Map<CoordinatorType, CoordinatorTopic> topics) {
        this.metadata = metadata;
        this.creation = creation;
        this.topics = topics;
    }

    @Override
    public void handle(ApiContext context, AbstractRequest body, Responder reply) {
        var request = ((FindCoordinatorRequest) body).data();
        var isBatched = context.apiVersion() >= FindCoordinatorRequest.MIN_BATCHED_VERSION;
        var keys = isBatched ? request.coordinatorKeys() : List.of(request.key());
        var found = keys.stream().map(key -> find(context, request.keyType(), key)).toList();
        reply.reply(isBatched ? new FindCoordinatorResponse(new FindCoordinatorResponseData().setCoordinators(found))
                : inOldVersions(found.get(0)));
    }

    private static FindCoordinatorResponse inOldVersions(Coordinator found) {
        return FindCoordinatorResponse.prepareOldResponse(
                Errors.forCode(found.errorCode()), new Node(found.nodeId(), found.host(), found.port()));
    }

    private Coordinator find(ApiContext context, byte keyType, String key) {
        var topic = topics.entrySet().stream()
                .filter(entry -> entry.getKey().id() == keyType).map(Map.Entry::getValue).findFirst();
        if (topic.isEmpty()) {
            return failed(Errors.UNSUPPORTED_VERSION, key);            // after most other errors, clients would retry for ever
        }
        if (keyType == CoordinatorType.GROUP.id() && !context.allows(AclOperation.DESCRIBE, ResourceType.GROUP, key)) {
            return failed(Errors.GROUP_AUTHORIZATION_FAILED, key);
        }
        if (keyType == CoordinatorType.TRANSACTION.id()
                && !context.allows(AclOperation.DESCRIBE, ResourceType.TRANSACTIONAL_ID, key)) {
            return failed(Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED, key);
        }
        var image = metadata.image();
        if (image.topic(topic.get().name()).isEmpty()) {
            creation.begin(creatable(topic.get()));
            return failed(Errors.COORDINATOR_NOT_AVAILABLE, key);
        }
        return leaderOf(image, topic.get().name(), key, context.listenerName())
                .map(node -> FindCoordinatorResponse.prepareCoordinatorResponse(Errors.NONE, key, node))
                .orElseGet(() -> failed(Errors.COORDINATOR_NOT_AVAILABLE, key));
    }

    private static Optional<Node> leaderOf(MetadataImage image, String topicName, String key, String listenerName) {
        var topic = image.topic(topicName).orElseThrow();
        return topic.partition(CoordinatorTopic.partitionFor(key, topic.partitions().size()))
                .flatMap(partition -> image.broker(partition.leader()))
                .flatMap(broker -> broker.endpoint(listenerName).map(at -> new Node(broker.id(), at.host(), at.port())));
    }

    private static CreatableTopic creatable(CoordinatorTopic topic) {
        var creatable = new CreatableTopic().setName(topic.name()).setNumPartitions(topic.partitions())
                .setReplicationFactor((short) topic.replicationFactor());
        creatable.configs().add(new CreatableTopicConfig().setName("cleanup.policy").setValue("compact"));
        creatable.configs().add(new CreatableTopicConfig().setName("segment.bytes").setValue("" + topic.segmentBytes()));
        new TreeMap<>(topic.settings()).forEach((name, value) ->
                creatable.configs().add(new CreatableTopicConfig().setName(name).setValue(value)));
        return creatable;
    }

    private static Coordinator failed(Errors error, String key) {
        return FindCoordinatorResponse.prepareCoordinatorResponse(error, key, Node.noNode());
    }
}
