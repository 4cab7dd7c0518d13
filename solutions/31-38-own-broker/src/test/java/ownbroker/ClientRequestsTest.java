package ownbroker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static ownbroker.Requests.HOUR_MS;
import static ownbroker.Requests.received;

import java.io.IOException;
import java.util.List;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableReplicaAssignment;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A broker")
@FailsIfStuck
class ClientRequestsTest {
    private final State state = new State();
    private SingleNode cluster;
    private Broker broker;

    @BeforeEach
    void startWithTopic() throws IOException {
        cluster = new SingleNode(Journals.settings(Journals.newFolder(), 1), state);
        broker = new Broker(state, cluster);
        ask(Requests.createTopic());
    }

    @Test
    @DisplayName("writes each kind of change to its journal")
    void journalsChanges() {
        List.of(Requests.produce(0), Requests.commit(0, 1), Requests.deleteTopic("readings")).forEach(this::ask);

        assertThat(cluster.committed()).isEqualTo(4);
    }

    @Test
    @DisplayName("answers a waiting Fetch when records are committed")
    void wakesFetch() throws Exception {
        var response = ClientThread.start(state, () -> ask(Requests.fetch().setMinBytes(1).setMaxWaitMs(HOUR_MS)));

        ask(Requests.produce(0));

        var fetched = (FetchResponseData) response.get().data();
        assertThat(fetched.responses().get(0).partitions().get(0).highWatermark()).isEqualTo(2);
    }

    @Test
    @DisplayName("reports a refused batch with an error, or with acks=0 by disconnecting")
    void refusedBatch() {
        assertThat(broker.answer(received(Requests.produce(0).setAcks((short) 0)).bytes())).isNull();

        assertThat(ask(Requests.produce(4)).errorCounts()).containsOnlyKeys(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);
        assertThatThrownBy(() -> ask(Requests.produce(4).setAcks((short) 0))).hasMessageContaining("Disconnecting");
    }

    @Test
    @DisplayName("confirms the retry of a stored batch even if its heap is full, and doesn't count it again")
    void retryInFullHeap() {
        ask(Requests.produce(0));
        var partition = state.topics().partition("readings", 0);
        partition.heapBytes = Runtime.getRuntime().maxMemory();

        assertThat(ask(Requests.produce(0)).errorCounts()).containsOnlyKeys(Errors.NONE);
        assertThat(partition.heapBytes).isEqualTo(Runtime.getRuntime().maxMemory());
        assertThat(ask(Requests.produce(2)).errorCounts()).containsOnlyKeys(Errors.POLICY_VIOLATION);
    }

    @Test
    @DisplayName("refuses more partitions than fit in its heap, and writes nothing to its journal")
    void tooManyPartitions() {
        var request = new CreateTopicsRequestData();
        for (long bytes = 0; bytes < Runtime.getRuntime().maxMemory(); bytes += 1_000_000) {
            request.topics().add(new CreatableTopic().setName("topic-" + bytes).setNumPartitions(1_000));
        }

        assertThat(ask(request).errorCounts()).containsOnlyKeys(Errors.POLICY_VIOLATION);
        assertThat(cluster.committed()).isEqualTo(1);
    }

    @Test
    @DisplayName("refuses a list of replicas for several partitions, instead of creating one partition")
    void replicaAssignment() {
        var topic = new CreatableTopic().setName("alarms").setNumPartitions(-1);
        List.of(0, 1, 2).forEach(index ->
            topic.assignments().add(new CreatableReplicaAssignment().setPartitionIndex(index).setBrokerIds(List.of(1))));
        var request = new CreateTopicsRequestData();
        request.topics().add(topic);

        assertThat(ask(request).errorCounts()).containsOnlyKeys(Errors.INVALID_REPLICA_ASSIGNMENT);
        assertThat(state.topics().names()).containsExactly("readings");
    }

    @Test
    @DisplayName("stores a member's offset only if it's from the current generation")
    void zombie() {
        var member = join(HOUR_MS);
        ask(Requests.join(member, "range"));

        ask(Requests.commit(0, 5).setMemberId(member).setGenerationIdOrMemberEpoch(2));
        var late = ask(Requests.commit(0, 3).setMemberId(member).setGenerationIdOrMemberEpoch(1));

        assertThat(late.errorCounts()).containsOnlyKeys(Errors.ILLEGAL_GENERATION);
        assertThat(offsetsOf("alarms")).containsExactly(5L);
    }

    @Test
    @DisplayName("lets a tool commit only for a group without members")
    void separateGroups() {
        join(HOUR_MS);

        assertThat(ask(Requests.commit(0, 1)).errorCounts()).containsOnlyKeys(Errors.UNKNOWN_MEMBER_ID);
        assertThat(ask(Requests.commit(0, 1).setGroupId("bills")).errorCounts()).containsOnlyKeys(Errors.NONE);
    }

    @Test
    @DisplayName("keeps each group's last offset until its topic is deleted")
    void lastOffset() {
        List.of(Requests.commit(0, 5), Requests.commit(0, 3), Requests.commit(0, 9).setGroupId("bills")).forEach(this::ask);

        ask(Requests.deleteTopic("another"));
        assertThat(offsetsOf("alarms")).containsExactly(3L);

        ask(Requests.deleteTopic("readings"));
        assertThat(offsetsOf("alarms")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 1})
    @DisplayName("stores no offset for a partition that doesn't exist")
    void unknownPartition(int partition) {
        assertThat(ask(Requests.commit(partition, 5)).errorCounts()).containsOnlyKeys(Errors.UNKNOWN_TOPIC_OR_PARTITION);
        assertThat(offsetsOf("alarms")).isEmpty();
    }

    @Test
    @DisplayName("refuses the heartbeat of a member that has left")
    void leaves() {
        var member = join(HOUR_MS);

        ask(new LeaveGroupRequestData().setGroupId("alarms").setMemberId(member));

        var heartbeat = new HeartbeatRequestData().setGroupId("alarms").setMemberId(member).setGenerationId(1);
        assertThat(ask(heartbeat).errorCounts()).containsOnlyKeys(Errors.UNKNOWN_MEMBER_ID);
    }

    @Test
    @DisplayName("removes a silent member by itself, so that the next one can lead")
    void expires() {
        join(1);

        var next = (JoinGroupResponseData) ask(Requests.join("", "range")).data();

        assertThat(next.leader()).isEqualTo(next.memberId());
    }

    private String join(int sessionTimeoutMs) {
        return ((JoinGroupResponseData) ask(Requests.join("", "range").setSessionTimeoutMs(sessionTimeoutMs)).data()).memberId();
    }

    private List<Long> offsetsOf(String group) {
        var response = (OffsetFetchResponseData) ask(new OffsetFetchRequestData().setGroupId(group).setTopics(null)).data();
        return response.topics().stream().flatMap(topic -> topic.partitions().stream())
            .map(partition -> partition.committedOffset()).toList();
    }

    private AbstractResponse ask(ApiMessage data) {
        return Requests.ask(broker, data);
    }
}
