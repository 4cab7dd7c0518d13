package minibroker.topics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import minibroker.metadata.MetadataRecord.PartitionRecord;
import minibroker.metadata.MetadataRecord.TopicRecord;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData.Cursor;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData.TopicRequest;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeTopicPartitionsRequest;
import org.apache.kafka.common.requests.DescribeTopicPartitionsResponse;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("DescribeTopicPartitions")
class DescribeTopicPartitionsTest {
    private final MetadataDesk desk = new MetadataDesk();
    private final DescribeTopicPartitionsRequestData request = new DescribeTopicPartitionsRequestData();

    @BeforeEach
    void givenTwoTopics() {
        create("readings", 3);
        create("alarms", 2);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 5})
    @DisplayName("returns each partition once, in pages of the requested size")
    void pages(int limit) {
        var seen = new ArrayList<String>();
        request.setResponsePartitionLimit(limit);
        do {
            var page = ask();
            var partitions = page.topics().stream()
                    .flatMap(topic -> topic.partitions().stream().map(each -> topic.name() + each.partitionIndex())).toList();
            assertThat(partitions).hasSize(Math.min(limit, 5 - seen.size()));
            seen.addAll(partitions);
            var next = page.nextCursor();
            request.setCursor(next == null ? null
                    : new Cursor().setTopicName(next.topicName()).setPartitionIndex(next.partitionIndex()));
        } while (request.cursor() != null);

        assertThat(seen).containsExactly("alarms0", "alarms1", "readings0", "readings1", "readings2");
    }

    @Test
    @DisplayName("does not tell whether a forbidden topic exists")
    void forbidden() {
        desk.access = (who, operation, type, name) -> !name.startsWith("a");
        assertThat(ask().topics()).extracting("name").containsExactly("readings");

        request.setTopics(Stream.of("alarms", "anchors", "ships").map(name -> new TopicRequest().setName(name)).toList());

        assertThat(ask().topics()).extracting("name", "errorCode").containsExactlyInAnyOrder(
                tuple("alarms", Errors.TOPIC_AUTHORIZATION_FAILED.code()),
                tuple("anchors", Errors.TOPIC_AUTHORIZATION_FAILED.code()),
                tuple("ships", Errors.UNKNOWN_TOPIC_OR_PARTITION.code()));
    }

    @Test
    @DisplayName("lists a replica whose broker is down, so that tools see the partition as under-replicated")
    void brokerIsDown() {
        var id = new Uuid(8, 8);
        desk.commit(new TopicRecord("ships", id));
        desk.commit(new PartitionRecord(id, 0, List.of(1, 2), List.of(1), 1, 0, 0));

        var partition = ask().topics().find("ships").partitions().get(0);

        assertThat(partition.replicaNodes()).containsExactly(1, 2);
        assertThat(partition.isrNodes()).containsExactly(1);
        assertThat(partition.offlineReplicas()).containsExactly(2);
    }

    private void create(String name, int partitions) {
        var id = new Uuid(7, partitions);
        desk.commit(new TopicRecord(name, id));
        for (int i = 0; i < partitions; i++) {
            desk.commit(new PartitionRecord(id, i, List.of(1), List.of(1), 1, 0, 0));
        }
    }

    private DescribeTopicPartitionsResponseData ask() {
        var handler = new DescribeTopicPartitionsHandler(desk.metadata, Set.of());
        return desk.<DescribeTopicPartitionsResponse>ask(handler, new DescribeTopicPartitionsRequest.Builder(request)).data();
    }
}
