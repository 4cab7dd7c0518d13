package minibroker.produce;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import minibroker.metadata.MetadataImage;
import minibroker.wire.ApiContext;
import minibroker.wire.Responder;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.BatchIndexAndErrorMessage;
import org.apache.kafka.common.message.ProduceResponseData.LeaderIdAndEpoch;
import org.apache.kafka.common.message.ProduceResponseData.NodeEndpoint;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ProduceResponse;

/** Ends one Produce request: with a response, without one, or by closing the connection. Loop thread only. */
final class ProduceResponder {
    private static final int FIRST_VERSION_WITH_LEADER = 10;

    private final ApiContext context;
    private final MetadataImage image;
    private final Responder client;
    private int unwritten;
    private boolean hasFailed;

    /** @param batches the number of batches in the request */
    ProduceResponder(ApiContext context, MetadataImage image, Responder client, int batches) {
        this.context = context;
        this.image = image;
        this.client = client;
        this.unwritten = batches;
        client.whenFailed(failure -> hasFailed = true);
    }

    /** Returns true if an exception has ended the request. Its producer has an error, so no further batch may be stored. */
    boolean hasFailed() {
        return hasFailed;
    }

    /** Is called when a batch is in its log. After the last one, the request's memory is released. */
    void written() {
        unwritten--;
        if (unwritten == 0) {
            client.releaseRequest();
        }
    }

    /** Sends the response, in which each partition has its own result. */
    void respond(Map<TopicIdPartition, AppendOutcome> results) {
        var data = new ProduceResponseData();
        results.forEach((partition, result) -> {
            var entry = entry(partition.partition(), result);
            if (result.error() == Errors.NOT_LEADER_OR_FOLLOWER && context.apiVersion() >= FIRST_VERSION_WITH_LEADER) {
                addLeader(partition, entry, data);
            }
            topicEntry(partition, data).partitionResponses().add(entry);
        });
        client.reply(new ProduceResponse(data));
    }

    /** Sends nothing, because the producer does not wait for a response. The connection's next request is handled then. */
    void noResponse() {
        client.noReply();
    }

    /** Closes the connection, and writes the errors among these results to the broker's log. */
    void close(Map<TopicIdPartition, AppendOutcome> results) {
        client.close(results.entrySet().stream().filter(result -> result.getValue().error() != Errors.NONE)
                .map(result -> nameOf(result.getKey()) + " " + result.getValue().error())
                .collect(Collectors.joining(", ", "a Produce request with acks=0 has failed: ", "")));
    }

    /**
     * Finds the topic of a partition as a request names it: by name or, since version 13, by id (KIP-516). The other one is
     * missing.
     */
    static Optional<MetadataImage.Topic> topic(TopicIdPartition partition, MetadataImage image) {
        return partition.topic().isEmpty() ? image.topic(partition.topicId()) : image.topic(partition.topic());
    }

    private String nameOf(TopicIdPartition partition) {
        return topic(partition, image).map(MetadataImage.Topic::name)
                .orElse(partition.topic().isEmpty() ? partition.topicId().toString() : partition.topic())
                + "-" + partition.partition();
    }

    private static PartitionProduceResponse entry(int index, AppendOutcome result) {
        var entry = new PartitionProduceResponse()
                .setIndex(index)
                .setErrorCode(result.error().code())
                .setBaseOffset(result.baseOffset())
                .setLogAppendTimeMs(result.logAppendTimeMs())
                .setLogStartOffset(result.logStartOffset())
                .setErrorMessage(result.message());
        for (var error : result.recordErrors()) {
            entry.recordErrors().add(
                    new BatchIndexAndErrorMessage().setBatchIndex(error.batchIndex()).setBatchIndexErrorMessage(error.message()));
        }
        return entry;
    }

    /** Returns the entry of a topic in the response, and adds it if it is missing. */
    private static TopicProduceResponse topicEntry(TopicIdPartition partition, ProduceResponseData data) {
        var entry = data.responses().find(partition.topic(), partition.topicId());
        if (entry == null) {
            entry = new TopicProduceResponse().setName(partition.topic()).setTopicId(partition.topicId());
            data.responses().add(entry);
        }
        return entry;
    }

    /** Adds the current leader, which saves the producer a Metadata request (KIP-951). */
    private void addLeader(TopicIdPartition partition, PartitionProduceResponse entry, ProduceResponseData data) {
        topic(partition, image).flatMap(topic -> topic.partition(partition.partition())).ifPresent(known -> {
            entry.setCurrentLeader(new LeaderIdAndEpoch().setLeaderId(known.leader()).setLeaderEpoch(known.leaderEpoch()));
            image.broker(known.leader())
                    .flatMap(broker -> broker.endpoint(context.listenerName())
                            .map(at -> new NodeEndpoint().setNodeId(broker.id())
                                    .setHost(at.host()).setPort(at.port()).setRack(broker.rack())))
                    .filter(node -> data.nodeEndpoints().find(node.nodeId()) == null)
                    .ifPresent(data.nodeEndpoints()::add);
        });
    }
}
