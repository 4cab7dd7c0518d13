package minibroker.topics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataRecord.PartitionRecord;
import minibroker.metadata.MetadataRecord.RemoveTopicRecord;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.CreatePartitionsRequest;
import org.apache.kafka.common.requests.CreatePartitionsResponse;
import org.apache.kafka.common.requests.CreateTopicsRequest;
import org.apache.kafka.common.requests.CreateTopicsResponse;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The limit on a broker's partitions")
class PartitionLimitTest {
    private static final PartitionLimit SIXTY = new PartitionLimit(1 << 30, () -> 80);

    private final MetadataDesk desk = new MetadataDesk(Map.of(), false, SIXTY);

    @Test
    @DisplayName("comes from the heap or from the open files, whichever allows fewer")
    void causes() {
        assertThat(new PartitionLimit(24 << 20, () -> Long.MAX_VALUE).room(MetadataImage.EMPTY, 1, 9_999)).isEqualTo(2_048);
        assertThat(new PartitionLimit(256 << 20, () -> 1_024).room(MetadataImage.EMPTY, 1, 9_999)).isEqualTo(768);
    }

    @Test
    @DisplayName("refuses the topic that would exceed it, with the cause, and accepts the others of its request")
    void create() {
        var results = create(topic("a", 40), topic("b", 30), topic("c", 20));

        assertThat(results).extracting(result -> Errors.forCode(result.errorCode()))
                .containsExactly(Errors.NONE, Errors.POLICY_VIOLATION, Errors.NONE);
        assertThat(results.get(1).errorMessage())
                .isEqualTo("Broker 1 would have 70 partitions, but a limit of 80 open files (ulimit -n) allows only 60.");
        assertThat(desk.image().topics()).containsOnlyKeys("a", "c");
    }

    @Test
    @DisplayName("has room again when a topic is deleted, or a broker is added")
    void roomAgain() {
        desk.commit(new RemoveTopicRecord(create(topic("a", 60)).get(0).topicId()));
        create(topic("b", 60));
        desk.addBroker(2);
        create(topic("c", 50));

        assertThat(desk.image().replicas()).isEqualTo(Map.of(1, 60, 2, 50));
        assertThat(MetadataImage.of(desk.image().toRecords())).isEqualTo(desk.image());
    }

    @Test
    @DisplayName("is each broker's own, whichever broker decides")
    void unequalBrokers() {
        var small = new PartitionLimit(1 << 30, () -> 40);
        desk.addBroker(2);
        small.note(desk.image(), 2).forEach(desk::commit);

        assertThat(create(topic("a", 70)).get(0).errorMessage())
                .isEqualTo("Broker 2 would have 35 partitions, but a limit of 40 open files (ulimit -n) allows only 30.");
        assertThat(small.note(desk.image(), 2)).isEmpty();

        SIXTY.note(desk.image(), 2).forEach(desk::commit);
        assertThat(small.room(desk.image(), 2, 100)).isEqualTo(60);

        PartitionLimit.noNote(desk.image(), 2).forEach(desk::commit);
        assertThat(small.room(desk.image(), 2, 100)).isEqualTo(30);
    }

    @Test
    @DisplayName("refuses further partitions of a topic")
    void grow() {
        create(topic("a", 40));
        var request = new CreatePartitionsRequestData().setTimeoutMs(1_000);
        request.topics().add(new CreatePartitionsTopic().setName("a").setCount(61).setAssignments(null));

        CreatePartitionsResponse response = desk.ask(new CreatePartitionsHandler(desk.loop, desk.metadata, desk.creation),
                new CreatePartitionsRequest.Builder(request));

        assertThat(response.errorCounts()).containsOnlyKeys(Errors.POLICY_VIOLATION);
        assertThat(desk.image().replicas()).isEqualTo(Map.of(1, 40));
    }

    @Test
    @DisplayName("refuses automatic creation, except of a coordinator's topic")
    void automatic() {
        var creation = new AutoTopicCreation(desk.metadata, desk.creation, Map.of());
        create(topic("a", 60));

        assertThat(creation.begin("b")).isEqualTo(Errors.POLICY_VIOLATION);
        creation.begin(topic(Topic.GROUP_METADATA_TOPIC_NAME, 50));
        desk.journal.commit();

        assertThat(desk.image().topics()).containsOnlyKeys("a", Topic.GROUP_METADATA_TOPIC_NAME);
    }

    @Test
    @DisplayName("lets a full broker keep a moving replica, but gives it no further one")
    void moves() {
        var own = create(topic("a", 60)).get(0).topicId();
        desk.addBroker(2);
        var other = create(topic("b", 10)).get(0).topicId();

        var away = List.of(new PartitionRecord(own, 0, List.of(2, 1), List.of(1), 1, 0, 1));
        var here = List.of(new PartitionRecord(other, 0, List.of(1, 2), List.of(2), 2, 0, 1));
        assertThat(SIXTY.checked(desk.image(), away)).isEqualTo(away);
        assertThatThrownBy(() -> SIXTY.checked(desk.image(), here)).hasMessageStartingWith("Broker 1 would have 61 partitions");
    }

    private static CreatableTopic topic(String name, int partitions) {
        return new CreatableTopic().setName(name).setNumPartitions(partitions).setReplicationFactor((short) 1);
    }

    private List<CreatableTopicResult> create(CreatableTopic... topics) {
        var request = new CreateTopicsRequestData().setTimeoutMs(1_000);
        request.topics().addAll(List.of(topics));
        CreateTopicsResponse response = desk.ask(new CreateTopicsHandler(desk.loop, desk.metadata, desk.configuration,
                desk.creation), new CreateTopicsRequest.Builder(request));
        return List.copyOf(response.data().topics());
    }
}
