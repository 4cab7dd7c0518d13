package brokerfromscratch.checks;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.testkit.RawConnection;
import brokerfromscratch.testkit.TemporaryFolders.IfPossible;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.ElectLeadersRequestData.TopicPartitions;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.RequestHeader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A broker with 64 MB of heap")
class LargeRequestsCheck {
    private static final int TIMEOUT_MS = 60_000;

    private SmallBroker broker;

    @BeforeEach
    void start(@TempDir(deletionStrategy = IfPossible.class) Path folder) throws IOException {
        broker = SmallBroker.start(folder, folder.resolve("data"));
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

    private void assertCreatesATopic() throws Exception {
        var request = new CreateTopicsRequestData().setTimeoutMs(TIMEOUT_MS);
        request.topics().add(new CreatableTopic().setName("readings").setNumPartitions(1).setReplicationFactor((short) 1));
        try (var connection = RawConnection.to(broker.port())) {
            assertThat(connection.ask(ApiKeys.CREATE_TOPICS, (short) 7, request).errorCounts()).containsOnlyKeys(Errors.NONE);
        }
    }
}
