package brokerfromscratch.checks;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.testkit.Clients;
import brokerfromscratch.testkit.Patience;
import brokerfromscratch.testkit.zookeeper.TemporaryZooKeeper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import minibroker.BrokerConfig;
import minibroker.EmbeddedBroker;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("Three brokers in two racks, with ZooKeeper,")
@Tag("long")
class ZooKeeperReassignmentCheck {
    private final String place = TemporaryZooKeeper.newPlace();
    @TempDir
    private Path folder;

    @Test
    @DisplayName("give each new partition a replica in both racks, and move replicas as they do with Raft")
    void placeAndMove() throws Exception {
        try (var one = start(1, "a"); var two = start(2, "a"); var three = start(3, "b");
                var clients = Clients.of("127.0.0.1:" + one.port())) {
            var admin = clients.admin();
            Patience.await("three brokers have registered").until(() -> admin.describeCluster().nodes().get().size() == 3);
            clients.createTopic(new NewTopic("spread", 6, (short) 2));

            assertThat(admin.describeTopics(List.of("spread")).allTopicNames().get().get("spread").partitions()).hasSize(6)
                    .allSatisfy(each -> assertThat(each.replicas()).extracting("rack").containsExactlyInAnyOrder("a", "b"));
            MovingPartition.create(clients, "readings", List.of(1, 2)).assertMovesFrom1And2To3And2();
        }
    }

    private EmbeddedBroker start(int id, String rack) throws IOException {
        return EmbeddedBroker.start(BrokerConfig.of(Map.of("node.id", Integer.toString(id), "broker.rack", rack,
                "listeners", "PLAINTEXT://127.0.0.1:0", "log.dirs", folder.resolve("broker-" + id).toString(),
                "coordination", "zookeeper", "zookeeper.connect", place)));
    }
}
