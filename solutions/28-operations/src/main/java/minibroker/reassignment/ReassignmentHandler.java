package minibroker.reassignment;

import java.util.Collection;
import java.util.List;
import minibroker.log.TopicSettings;
import minibroker.metadata.ClusterMetadata;
import minibroker.metadata.EligibleReplicas;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataImage.Topic;
import minibroker.metadata.MetadataRecord;
import minibroker.runtime.EventLoop;
import minibroker.topics.AdminResponse;
import minibroker.topics.Configuration;
import minibroker.topics.ManualAssignment;
import minibroker.topics.PartitionLimit;
import minibroker.wire.ApiContext;
import minibroker.wire.Responder;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignablePartition;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData.ReassignablePartitionResponse;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData.ReassignableTopicResponse;
import org.apache.kafka.common.message.ListPartitionReassignmentsResponseData;
import org.apache.kafka.common.message.ListPartitionReassignmentsResponseData.OngoingPartitionReassignment;
import org.apache.kafka.common.message.ListPartitionReassignmentsResponseData.OngoingTopicReassignment;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.AlterPartitionReassignmentsRequest;
import org.apache.kafka.common.requests.AlterPartitionReassignmentsResponse;
import org.apache.kafka.common.requests.ListPartitionReassignmentsRequest;
import org.apache.kafka.common.requests.ListPartitionReassignmentsResponse;

/** Handles the two requests of {@code kafka-reassign-partitions}. Kafka: {@code ReplicationControlManager}. */
public final class ReassignmentHandler {
    private record Wanted(String topic, ReassignablePartition partition) {}

    private final EventLoop loop;
    private final ClusterMetadata metadata;
    private final Configuration configuration;
    private final PartitionLimit limit;

    public ReassignmentHandler(EventLoop loop, ClusterMetadata metadata, Configuration configuration, PartitionLimit limit) {
        this.loop = loop;
        this.metadata = metadata;
        this.configuration = configuration;
        this.limit = limit;
    }

    /** Handles AlterPartitionReassignments. The response is sent when the moves have begun, which is long before they end. */
    public void alter(ApiContext context, AbstractRequest body, Responder responder) {
        var request = ((AlterPartitionReassignmentsRequest) body).data();
        if (request.topics().isEmpty()) {                       // as in Kafka, this cannot time out
            responder.reply(new AlterPartitionReassignmentsResponse(new AlterPartitionReassignmentsResponseData()));
            return;
        }
        var wanted = request.topics().stream()
                .flatMap(topic -> topic.partitions().stream().map(partition -> new Wanted(topic.name(), partition))).toList();
        new AdminResponse(loop, request.timeoutMs(), body, responder).decide(metadata, wanted, false,
                (image, each) -> decide(image, each, request.allowReplicationFactorChange()),
                (image, each, error) -> new ReassignablePartitionResponse().setPartitionIndex(each.partition().partitionIndex())
                        .setErrorCode(error.error().code()).setErrorMessage(error.message()),
                results -> response(request, results));
    }

    private List<MetadataRecord> decide(MetadataImage image, Wanted wanted, boolean mayChangeFactor) {
        var number = wanted.partition().partitionIndex();
        var move = PartitionMove.of(image, image.topic(wanted.topic()).flatMap(topic -> topic.partition(number)).orElseThrow(() ->
                Errors.UNKNOWN_TOPIC_OR_PARTITION.exception("There is no partition " + wanted.topic() + "-" + number + ".")));
        var settings = configuration.topic(image, wanted.topic());
        var target = wanted.partition().replicas();
        if (target == null) {
            requireCancellable(move, settings.get(TopicSettings.UNCLEAN_LEADER_ELECTION_ENABLE));
            return move.cancel(EligibleReplicas.in(image).holders(move.now()), settings.get(TopicSettings.MIN_INSYNC_REPLICAS));
        }
        ManualAssignment.checked(image, target, target.size());
        var factor = move.plan().target().size();
        if (!mayChangeFactor && target.size() != factor) {
            throw Errors.INVALID_REPLICATION_FACTOR.exception(
                    "The replication factor is changed from " + factor + " to " + target.size());
        }
        return limit.checked(image, move.start(target, settings.get(TopicSettings.MIN_INSYNC_REPLICAS)));
    }

    private static void requireCancellable(PartitionMove move, boolean mayLoseRecords) {
        if (!move.isInProgress()) {
            throw Errors.NO_REASSIGNMENT_IN_PROGRESS.exception();
        }
        if (move.isCancelUnclean() && !mayLoseRecords) {
            throw Errors.INVALID_REPLICA_ASSIGNMENT.exception("None of the original replicas " + move.plan().original()
                    + " is in sync, so cancelling would need an unclean leader election.");
        }
    }

    /** The results are in the order of the request. There are none if it has timed out, and then nobody reads the response. */
    private static AbstractResponse response(AlterPartitionReassignmentsRequestData request,
            List<ReassignablePartitionResponse> results) {
        var response = new AlterPartitionReassignmentsResponseData().setErrorMessage(null)
                .setAllowReplicationFactorChange(request.allowReplicationFactorChange());
        var from = 0;
        for (var topic : request.topics()) {
            var to = Math.min(from + topic.partitions().size(), results.size());
            response.responses().add(new ReassignableTopicResponse().setName(topic.name())
                    .setPartitions(results.subList(from, to)));
            from = to;
        }
        return new AlterPartitionReassignmentsResponse(response);
    }

    /** Handles ListPartitionReassignments. Partitions that are not moving, or do not exist, are left out. */
    public void list(ApiContext context, AbstractRequest body, Responder responder) {
        var image = metadata.image();
        var asked = ((ListPartitionReassignmentsRequest) body).data().topics();
        var topics = asked == null
                ? image.topics().values().stream().map(topic -> ongoing(image, topic, topic.partitions().keySet()))
                : asked.stream().flatMap(each -> image.topic(each.name()).stream()
                        .map(topic -> ongoing(image, topic, each.partitionIndexes())));
        responder.reply(new ListPartitionReassignmentsResponse(new ListPartitionReassignmentsResponseData().setErrorMessage(null)
                .setTopics(topics.filter(topic -> !topic.partitions().isEmpty()).toList())));
    }

    private static OngoingTopicReassignment ongoing(MetadataImage image, Topic topic, Collection<Integer> partitions) {
        return new OngoingTopicReassignment().setName(topic.name()).setPartitions(partitions.stream().distinct()
                .flatMap(number -> topic.partition(number).stream())
                .map(now -> PartitionMove.of(image, now))
                .filter(PartitionMove::isInProgress)
                .map(move -> new OngoingPartitionReassignment().setPartitionIndex(move.now().partition())
                        .setReplicas(move.now().replicas()).setAddingReplicas(move.adding()).setRemovingReplicas(move.removing()))
                .toList());
    }
}
