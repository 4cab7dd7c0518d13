package minibroker.topics;

import java.util.List;
import minibroker.log.PartitionLog;
import minibroker.metadata.ClusterMetadata;
import minibroker.runtime.Clock;
import minibroker.wire.ApiContext;
import minibroker.wire.ApiHandler;
import minibroker.wire.Responder;
import org.apache.kafka.common.message.DescribeQuorumResponseData.Listener;
import org.apache.kafka.common.message.DescribeQuorumResponseData.Node;
import org.apache.kafka.common.message.DescribeQuorumResponseData.NodeCollection;
import org.apache.kafka.common.message.DescribeQuorumResponseData.PartitionData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.ReplicaState;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.DescribeQuorumResponse;

/**
 * Handles DescribeQuorum on a single broker. To {@code kafka-metadata-quorum} and to web consoles, it is a quorum with one voter,
 * which leads in epoch 0. It has no listener for other voters, so the response names the listener that the client uses.
 *
 * @param journal the log of the {@link minibroker.metadata.LocalJournal}
 */
public record QuorumOfOneHandler(ClusterMetadata metadata, PartitionLog journal, Clock clock) implements ApiHandler {

    @Override
    public void handle(ApiContext context, AbstractRequest request, Responder reply) {
        var voter = new ReplicaState().setReplicaId(metadata.nodeId()).setLogEndOffset(journal.offsets().logEndOffset())
                .setLastFetchTimestamp(clock.wallMs()).setLastCaughtUpTimestamp(clock.wallMs());
        var quorum = new PartitionData().setLeaderId(metadata.nodeId()).setLeaderEpoch(0)
                .setHighWatermark(journal.offsets().highWatermark()).setCurrentVoters(List.of(voter));
        var nodes = request.version() < 2 ? new NodeCollection() : nodes(context);
        reply.reply(new DescribeQuorumResponse(
                DescribeQuorumResponse.singletonResponse(journal.partition().topicPartition(), quorum, nodes)));
    }

    private NodeCollection nodes(ApiContext context) {
        var node = new Node().setNodeId(metadata.nodeId());
        metadata.image().broker(metadata.nodeId()).flatMap(broker -> broker.endpoint(context.listenerName())).ifPresent(at ->
                node.listeners().add(new Listener().setName(context.listenerName()).setHost(at.host()).setPort(at.port())));
        return new NodeCollection(List.of(node).iterator());
    }
}
