package brokerfromscratch.checks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import brokerfromscratch.testkit.RawConnection;
import brokerfromscratch.testkit.TemporaryFolders.IfPossible;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.ElectLeadersRequestData.TopicPartitions;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestPartition;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.RequestHeader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A broker with 64 MB of heap")
@Tag("long")
class LargeRequestsCheck {
    private static final int TIMEOUT_MS = 60_000;

    private SmallBroker broker;

    @BeforeEach
    void start(@TempDir(deletionStrategy = IfPossible.class) Path folder) throws IOException {
        broker = SmallBroker.start(folder, folder.resolve("data"), "offsets.topic.num.partitions=1",
                "offset.metadata.max.bytes=30000");
    }

    @AfterEach
    void kill() throws InterruptedException {
        broker.close();
    }

    @Test
    @DisplayName("ends a request that fills the heap over many turns, before other work runs out of memory")
    void oneHugeRequest() throws Exception {
        var request = new ElectLeadersRequestData().setTimeoutMs(TIMEOUT_MS);
        request.topicPartitions().add(new TopicPartitions().setTopic("x".repeat(2_000))      // each result repeats the name
                .setPartitions(IntStream.range(0, 50_000).boxed().toList()));

        try (var connection = RawConnection.to(broker.port())) {
            connection.send(ApiKeys.ELECT_LEADERS, (short) 2, request);
            assertThat(connection.isClosedByBroker()).isTrue();
        }

        assertCreatesATopic();
        assertThat(broker.words()).contains("KiB of the heap are left").doesNotContain("Java heap space");
    }

    @Test
    @DisplayName("answers many large admin requests that wouldn't fit into its heap together")
    void manyLargeRequests() throws Exception {
        var request = new DeleteTopicsRequestData().setTimeoutMs(TIMEOUT_MS)
                .setTopicNames(IntStream.range(0, 10_000).mapToObj(i -> "missing-" + i).toList());
        var connections = new ArrayList<RawConnection>();
        var header = new RequestHeader(ApiKeys.DELETE_TOPICS, (short) 5, RawConnection.CLIENT_ID, 1);
        var bytes = RawConnection.bytesOf(header, request);
        while (connections.size() < 25) {
            connections.add(RawConnection.to(broker.port()));
        }

        for (var connection : connections) {
            connection.sendBytes(bytes);
        }

        for (var connection : connections) {
            try (connection) {
                assertThat(connection.receive(header).errorCounts()).containsOnlyKeys(Errors.UNKNOWN_TOPIC_OR_PARTITION);
            }
        }
        assertCreatesATopic();
    }

    @Test
    @DisplayName("refuses more state when offsets have filled its heap, but still lets an operator delete them")
    void fullOfOffsets() throws Exception {
        assertCreatesATopic();
        try (var connection = RawConnection.to(broker.port())) {
            var groupIds = commitUntilRefused(connection);

            assertThat(create("wide", 3_000)).containsOnlyKeys(Errors.UNKNOWN_SERVER_ERROR);
            var deletion = new DeleteGroupsRequestData().setGroupsNames(groupIds);
            assertThat(connection.ask(ApiKeys.DELETE_GROUPS, (short) 2, deletion).errorCounts()).containsOnlyKeys(Errors.NONE);
        }
        assertThat(broker.words()).contains("accepts only deletions", "no room for a change of 3001 records");
    }

    /** Work that grows with the square of this number would outlast the connection's timeout many times. */
    @Test
    @DisplayName("answers for each of 100,000 partitions in an OffsetDelete")
    void deletesManyOffsets() throws Exception {
        assertCreatesATopic();
        var request = new OffsetDeleteRequestData().setGroupId("group-0");
        request.topics().add(new OffsetDeleteRequestTopic().setName("readings").setPartitions(IntStream.range(0, 100_000)
                .mapToObj(number -> new OffsetDeleteRequestPartition().setPartitionIndex(number)).toList()));

        try (var connection = RawConnection.to(broker.port())) {
            commitFirst(connection);
            connection.send(ApiKeys.OFFSET_DELETE, (short) 0, request);

            // A number and an error code for each. Kafka's parser would need that square itself.
            assertThat(connection.receiveFrame().remaining()).isBetween(600_000, 600_100);
        }
    }

    private static void commitFirst(RawConnection connection) throws IOException {
        connection.ask(ApiKeys.FIND_COORDINATOR, (short) 3, new FindCoordinatorRequestData().setKey("group-0"));
        await().pollInSameThread().until(() -> commit(connection, "group-0") == Errors.NONE);
    }

    /** Returns the groups that have an offset. */
    private static List<String> commitUntilRefused(RawConnection connection) throws IOException {
        commitFirst(connection);
        var groupIds = new ArrayList<>(List.of("group-0"));
        while (commit(connection, "group-" + groupIds.size()) == Errors.NONE) {
            groupIds.add("group-" + groupIds.size());
        }
        return groupIds;
    }

    private static Errors commit(RawConnection connection, String groupId) throws IOException {
        var offset = new OffsetCommitRequestPartition().setCommittedMetadata("x".repeat(30_000));
        var request = new OffsetCommitRequestData().setGroupId(groupId)
                .setTopics(List.of(new OffsetCommitRequestTopic().setName("readings").setPartitions(List.of(offset))));
        return connection.ask(ApiKeys.OFFSET_COMMIT, (short) 8, request).errorCounts().keySet().iterator().next();
    }

    private void assertCreatesATopic() throws Exception {
        assertThat(create("readings", 1)).containsOnlyKeys(Errors.NONE);
    }

    private Map<Errors, Integer> create(String topic, int partitions) throws Exception {
        var request = new CreateTopicsRequestData().setTimeoutMs(TIMEOUT_MS);
        request.topics().add(new CreatableTopic().setName(topic).setNumPartitions(partitions).setReplicationFactor((short) 1));
        try (var connection = RawConnection.to(broker.port())) {
            return connection.ask(ApiKeys.CREATE_TOPICS, (short) 7, request).errorCounts();
        }
    }
}
