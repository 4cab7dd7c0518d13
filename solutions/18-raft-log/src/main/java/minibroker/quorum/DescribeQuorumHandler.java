package minibroker.quorum;

import java.net.InetSocketAddress;
import java.util.SortedMap;
import minibroker.metadata.LocalJournal;
import minibroker.wire.ApiContext;
import minibroker.wire.ApiHandler;
import minibroker.wire.Responder;
import org.apache.kafka.common.message.DescribeQuorumResponseData.Listener;
import org.apache.kafka.common.message.DescribeQuorumResponseData.ListenerCollection;
import org.apache.kafka.common.message.DescribeQuorumResponseData.Node;
import org.apache.kafka.common.message.DescribeQuorumResponseData.NodeCollection;
import org.apache.kafka.common.message.DescribeQuorumResponseData.PartitionData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.ReplicaState;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.DescribeQuorumRequest;
import org.apache.kafka.common.requests.DescribeQuorumResponse;

/**
 * Describes the quorum for {@code kafka-metadata-quorum}: who leads, and how far the other nodes are. Only the leader knows this,
 * so the other brokers forward the request of a client.
 */
final class DescribeQuorumHandler implements ApiHandler {
    private final RaftNode node;
    private final SortedMap<Integer, InetSocketAddress> voters;
    private final boolean forwards;

    /** @param forwards false for requests that another broker has forwarded; they must not travel in a circle */
    DescribeQuorumHandler(RaftNode node, QuorumConfig config, boolean forwards) {
        this.node = node;
        this.voters = config.voters();
        this.forwards = forwards;
    }

    @Override
    public void handle(ApiContext context, AbstractRequest request, Responder reply) {
        if (node.leader() != null) {
            var nodes = request.version() < 2 ? new NodeCollection() : nodes();        // older versions have no field for them
            reply.reply(new DescribeQuorumResponse(DescribeQuorumResponse.singletonResponse(
                    LocalJournal.PARTITION.topicPartition(), describe(node.leader()), nodes)));
        } else if (forwards && node.state().leaderId() >= 0) {
            node.requests().forward(node.state().leaderId(), (DescribeQuorumRequest) request,
                    reply.guarded(response -> reply.reply(response != null ? response : notLeader(request))));
        } else {
            reply.reply(notLeader(request));
        }
    }

    private static DescribeQuorumResponse notLeader(AbstractRequest request) {
        return (DescribeQuorumResponse) request.getErrorResponse(0, Errors.NOT_LEADER_OR_FOLLOWER.exception());
    }

    private PartitionData describe(Leader leader) {
        return new PartitionData().setPartitionIndex(0).setLeaderId(node.nodeId()).setLeaderEpoch(leader.epoch())
                .setHighWatermark(leader.state().highWatermark())
                .setCurrentVoters(voters.keySet().stream().map(id -> describe(leader, id)).toList());
    }

    private ReplicaState describe(Leader leader, int id) {
        var voter = leader.state().voter(id);
        var isLeader = id == node.nodeId();
        return new ReplicaState().setReplicaId(id).setLogEndOffset(voter.endOffset())
                .setLastFetchTimestamp(isLeader ? node.wallMs() : wallMs(voter.endOffset() < 0 ? -1 : voter.lastRequestMs()))
                .setLastCaughtUpTimestamp(isLeader ? node.wallMs() : wallMs(leader.lastCaughtUpMs(id)));
    }

    /** Converts a time of {@link RaftNode#nowMs} to the time of day. */
    private long wallMs(long ms) {
        return ms < 0 ? -1 : node.wallMs() - (node.nowMs() - ms);
    }

    private NodeCollection nodes() {
        var nodes = new NodeCollection();
        voters.forEach((id, address) -> {
            var listeners = new ListenerCollection();
            listeners.add(new Listener().setName("CONTROLLER").setHost(address.getHostString()).setPort(address.getPort()));
            nodes.add(new Node().setNodeId(id).setListeners(listeners));
        });
        return nodes;
    }
}
