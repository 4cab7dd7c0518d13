package minibroker.topics;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import java.util.LinkedHashMap;
import java.util.List;
import minibroker.metadata.ClusterMetadata;
import minibroker.metadata.MetadataImage.Topic;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataRecord.PartitionRecord;
import minibroker.runtime.EventLoop;
import minibroker.wire.ApiContext;
import minibroker.wire.ApiHandler;
import minibroker.wire.Responder;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreatePartitionsResponseData.CreatePartitionsTopicResult;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.CreatePartitionsRequest;
import org.apache.kafka.common.requests.CreatePartitionsResponse;

/**
 * Handles CreatePartitions, which adds partitions to topics. The existing records stay in their partitions, but new records with
 * the same keys may go to other ones. So an application that needs the records of a key in order must choose the number of
 * partitions when it creates the topic.
 */
public final class CreatePartitionsHandler implements ApiHandler {
    private final EventLoop loop;
    private final ClusterMetadata metadata;
    private final TopicCreation creation;

    public CreatePartitionsHandler(EventLoop loop, ClusterMetadata metadata, TopicCreation creation) {
        this.loop = loop;
        this.metadata = metadata;
        this.creation = creation;
    }

    @Override
    public void handle(ApiContext context, AbstractRequest body, Responder responder) {
        var request = ((CreatePartitionsRequest) body).data();
        var topics = request.topics().stream()
                .collect(groupingBy(CreatePartitionsTopic::name, LinkedHashMap::new, toList())).values();
        var changesAny = topics.stream().anyMatch(topic -> topic.size() == 1);
        new AdminResponse(loop, changesAny ? request.timeoutMs() : AdminResponse.NO_TIMEOUT, body, responder).decide(
                metadata, topics, request.validateOnly(),
                (image, topic) -> newPartitions(context, image, TopicCreation.onlyOne(topic)),
                (image, topic, error) -> new CreatePartitionsTopicResult()
                        .setName(topic.get(0).name())
                        .setErrorCode(error.error().code())
                        .setErrorMessage(error.message()),
                results -> new CreatePartitionsResponse(new CreatePartitionsResponseData().setResults(results)));
    }

    private List<PartitionRecord> newPartitions(ApiContext context, MetadataImage image, CreatePartitionsTopic wanted) {
        AuthorizedOperations.checkTopic(context, AclOperation.ALTER, wanted.name());
        var topic = image.topic(wanted.name()).orElseThrow(Errors.UNKNOWN_TOPIC_OR_PARTITION::exception);
        var count = topic.partitions().size();
        if (wanted.count() == count) {
            throw Errors.INVALID_PARTITIONS.exception("Topic already has " + count + " partition(s).");
        }
        if (wanted.count() < count) {
            throw Errors.INVALID_PARTITIONS.exception("The topic %s currently has %d partition(s); %d would not be an increase."
                    .formatted(wanted.name(), count, wanted.count()));
        }
        var additional = wanted.count() - count;
        if (additional > TopicCreation.MAX_PARTITIONS_PER_REQUEST) {
            throw Errors.POLICY_VIOLATION.exception("Unable to perform excessively large batch operation.");
        }
        var replicas = wanted.assignments() == null
                ? creation.place(image, additional, topic.replicationFactor())
                : assigned(image, topic, wanted, additional);
        return creation.limit().checked(image, TopicCreation.partitions(image, topic.id(), count, replicas));
    }

    private static List<List<Integer>> assigned(
            MetadataImage image, Topic topic, CreatePartitionsTopic wanted, int additional) {
        if (wanted.assignments().size() != additional) {
            throw Errors.INVALID_REPLICA_ASSIGNMENT.exception(
                    "Attempted to add %d additional partition(s), but only %d assignment(s) were specified."
                            .formatted(additional, wanted.assignments().size()));
        }
        return wanted.assignments().stream()
                .map(assignment -> ManualAssignment.checked(image, assignment.brokerIds(), topic.replicationFactor()))
                .toList();
    }
}
