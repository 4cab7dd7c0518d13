package ownbroker;

import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.NodeCollection;
import org.apache.kafka.common.message.DescribeQuorumResponseData.PartitionData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.ReplicaState;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeQuorumResponse;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;
import org.apache.kafka.common.requests.MetadataRequest;

/** Tells clients what exists, and where to send their requests. */
record MetadataRequests(Topics topics, Cluster cluster) {
    MetadataResponseData describe(Request request) {
        var response = new MetadataResponseData().setClusterId("own-broker");
        response.setControllerId(cluster.leaderId());
        for (var node : cluster.nodes()) {
            response.brokers().add(new MetadataResponseBroker()
                .setNodeId(node.id()).setHost(node.host()).setPort(node.port()));
        }
        var asked = (MetadataRequest) request.body();
        for (var name : asked.isAllTopics() ? topics.names() : asked.topics()) {
            response.topics().add(topic(name));
        }
        return response;
    }

    private MetadataResponseTopic topic(String name) {
        var topic = new MetadataResponseTopic().setName(name);
        // A node without a leader may be out of date, so it mustn't call a topic unknown.
        if (topics.partitionCount(name) == 0 && cluster.leaderId() == Cluster.NOBODY) {
            return topic.setErrorCode(Errors.LEADER_NOT_AVAILABLE.code());
        }
        if (topics.partitionCount(name) == 0) {
            return topic.setErrorCode(Errors.UNKNOWN_TOPIC_OR_PARTITION.code());
        }
        for (int index = 0; index < topics.partitionCount(name); index++) {
            topic.partitions().add(new MetadataResponsePartition()
                .setPartitionIndex(index)
                .setLeaderId(cluster.leaderId())
                .setReplicaNodes(cluster.nodeIds())
                .setIsrNodes(cluster.nodes().stream().map(Node::id).toList()));
        }
        if (cluster.leaderId() == Cluster.NOBODY) {
            for (var partition : topic.partitions()) {
                partition.setErrorCode(Errors.LEADER_NOT_AVAILABLE.code());
            }
        }
        return topic;
    }

    /** Returns an empty list of settings for each topic or broker, because we keep none. */
    DescribeConfigsResponseData describeConfigs(Request request) {
        var response = new DescribeConfigsResponseData();
        for (var resource : request.data(DescribeConfigsRequestData.class).resources()) {
            response.results().add(new DescribeConfigsResult()
                .setResourceType(resource.resourceType()).setResourceName(resource.resourceName()));
        }
        return response;
    }

    FindCoordinatorResponseData findCoordinator(Request request) {
        var asked = request.data(FindCoordinatorRequestData.class);
        if (asked.keyType() != CoordinatorType.GROUP.id()) {
            return new FindCoordinatorResponseData().setErrorCode(Errors.INVALID_REQUEST.code())
                .setErrorMessage("This broker has no transactions.");
        }
        var leader = cluster.nodes().stream().filter(node -> node.id() == cluster.leaderId())
            .findFirst().orElseThrow(Errors.COORDINATOR_NOT_AVAILABLE::exception);
        return new FindCoordinatorResponseData()
            .setNodeId(leader.id()).setHost(leader.host()).setPort(leader.port());
    }

    DescribeQuorumResponseData describeQuorum() {
        var quorum = new PartitionData()
            .setLeaderId(cluster.leaderId()).setLeaderEpoch(cluster.term());
        quorum.setHighWatermark(cluster.committed());
        for (var id : cluster.nodeIds()) {
            var voter = new ReplicaState().setReplicaId(id);
            quorum.currentVoters().add(voter.setLogEndOffset(cluster.journalSize(id)));
        }
        // Clients ask for the one log that Kafka copies with Raft.
        var log = new TopicPartition("__cluster_metadata", 0);
        return DescribeQuorumResponse.singletonResponse(log, quorum, new NodeCollection());
    }
}
