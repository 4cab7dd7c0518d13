package ownbroker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static ownbroker.Requests.received;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.DescribeQuorumRequestData;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A node that doesn't lead")
@FailsIfStuck
class RedirectTest {
    private RaftNode node;
    private Broker broker;

    @BeforeEach
    void start() throws IOException {
        node = new RaftNode(3, "");
        broker = new Broker(node.state, node.raft);
    }

    @Test
    @DisplayName("stores no change, and answers with the error that makes each client retry elsewhere")
    void changes() {
        assertThat(errorsOf(Requests.produce(0))).containsOnlyKeys(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(errorsOf(Requests.createTopic())).containsOnlyKeys(Errors.NOT_CONTROLLER);
        assertThat(errorsOf(Requests.deleteTopic("readings"))).containsOnlyKeys(Errors.NOT_CONTROLLER);
        assertThat(errorsOf(Requests.commit(0, 1))).containsOnlyKeys(Errors.NOT_COORDINATOR);
        assertThat(errorsOf(Requests.join("", "range"))).containsOnlyKeys(Errors.NOT_COORDINATOR);
        assertThatThrownBy(() -> errorsOf(Requests.produce(0).setAcks((short) 0))).hasMessageContaining("Disconnecting");
        assertThat(node.raft.journalSize(1)).isZero();
    }

    @Test
    @DisplayName("redirects the partitions of a Fetch, without an error for the whole request")
    void fetch() {
        assertThat(errorsOf(Requests.fetch())).containsOnlyKeys(Errors.NONE, Errors.NOT_LEADER_OR_FOLLOWER);
    }

    @Test
    @DisplayName("looks up offsets only for a debugging tool, because they may be stale")
    void offsets() {
        var topic = new ListOffsetsTopic().setName("readings").setPartitions(List.of(new ListOffsetsPartition()));
        var data = new ListOffsetsRequestData().setTopics(List.of(topic));

        assertThat(errorsOf(new OffsetFetchRequestData())).containsOnlyKeys(Errors.NOT_COORDINATOR);
        assertThat(errorsOf(data.setReplicaId(ListOffsetsRequest.CONSUMER_REPLICA_ID)))
            .containsOnlyKeys(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(errorsOf(data.setReplicaId(ListOffsetsRequest.DEBUGGING_REPLICA_ID)))
            .containsOnlyKeys(Errors.UNKNOWN_TOPIC_OR_PARTITION);
    }

    @Test
    @DisplayName("calls no topic unknown and names no coordinator until there is a leader")
    void noLeader() {
        assertThat(readings().errorCode()).isEqualTo(Errors.LEADER_NOT_AVAILABLE.code());
        assertThat(errorsOf(new FindCoordinatorRequestData())).containsOnlyKeys(Errors.COORDINATOR_NOT_AVAILABLE);
    }

    @Test
    @DisplayName("lists a known topic during an election, with an error only on its partitions")
    void knownTopic() {
        var creation = new Entry(1, received(Requests.createTopic()).bytes());
        node.receiveAppend(1, new Excerpt(0, 0, 1, List.of(creation)));
        assertThat(readings().partitions()).extracting("leaderId", "errorCode").containsExactly(tuple(2, Errors.NONE.code()));

        node.campaign();

        assertThat(readings().errorCode()).isEqualTo(Errors.NONE.code());
        assertThat(readings().partitions()).extracting("leaderId", "errorCode")
            .containsExactly(tuple(Cluster.NOBODY, Errors.LEADER_NOT_AVAILABLE.code()));
    }

    @Test
    @DisplayName("reports the leader, the term, and how much is committed and stored")
    void quorum() {
        node.receiveAppend(4, new Excerpt(0, 0, 1, Journals.entries("444")));

        var response = (DescribeQuorumResponseData) Requests.ask(broker, new DescribeQuorumRequestData()).data();

        var quorum = response.topics().get(0).partitions().get(0);
        assertThat(quorum).extracting("leaderId", "leaderEpoch", "highWatermark").containsExactly(2, 4, 1L);
        assertThat(quorum.currentVoters()).extracting("logEndOffset").containsExactly(3L, 3L, -1L);
    }

    @Test
    @DisplayName("forgets the members that it had as the leader")
    void dissolves() throws IOException {
        var leader = RaftNode.leader();
        var groups = new GroupRequests(leader.state, leader.raft);
        synchronized (leader.state) {
            groups.join(received(Requests.join("", "range")));
            groups.tick();
            assertThat(groups.list().groups()).hasSize(1);

            leader.expireSupport();
            groups.tick();
            assertThat(groups.list().groups()).isEmpty();
        }
    }

    private MetadataResponseTopic readings() {
        var metadata = new MetadataRequestData().setTopics(List.of(new MetadataRequestTopic().setName("readings")));
        return ((MetadataResponseData) Requests.ask(broker, metadata).data()).topics().find("readings");
    }

    private Map<Errors, Integer> errorsOf(ApiMessage data) {
        return Requests.ask(broker, data).errorCounts();
    }
}
