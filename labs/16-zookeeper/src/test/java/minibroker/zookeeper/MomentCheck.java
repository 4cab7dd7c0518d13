package minibroker.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.brokers.BrokerCluster;
import brokerfromscratch.testkit.Clients;
import brokerfromscratch.testkit.TemporaryFolders.IfPossible;
import brokerfromscratch.testkit.check.Moment;
import brokerfromscratch.testkit.zookeeper.SteppedClient;
import brokerfromscratch.testkit.zookeeper.TemporaryZooKeeper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import minibroker.BrokerConfig;
import minibroker.EmbeddedBroker;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Moment
@DisplayName("The moment: Three brokers with your classes use a real ZooKeeper")
class MomentCheck {
    private static final String SESSION_TIMEOUT_MS = "2000";

    private final String place = TemporaryZooKeeper.newPlace();
    private final Map<Integer, EmbeddedBroker> brokers = new TreeMap<>();

    @AfterEach
    void killAll() {
        brokers.values().forEach(EmbeddedBroker::pause);       // so that none of them warns of the others' end
        brokers.values().forEach(EmbeddedBroker::kill);
    }

    @Test
    @DisplayName("the controller is killed, the next one chooses a new leader, and stock clients continue")
    void newController(@TempDir(deletionStrategy = IfPossible.class) Path data) throws Exception {
        for (int id = 1; id <= 3; id++) {
            start(id, data.resolve("broker-" + id));
        }
        try (var shell = new SteppedClient(place); var clients = Clients.of("127.0.0.1:" + brokers.get(3).port())) {
            clients.createTopic("readings", 1, List.of(1, 2, 3));
            var producer = clients.producer(Map.of("delivery.timeout.ms", 30_000, "max.block.ms", 30_000));
            producer.send(new ProducerRecord<>("readings", "before")).get();
            System.out.println("Three brokers run your classes. This is in ZooKeeper:");
            show(shell);

            var killed = System.nanoTime();
            brokers.remove(1).kill();
            producer.send(new ProducerRecord<>("readings", "after")).get();
            System.out.printf("Broker 1 is killed. Its session lasts %s ms. After %.1f s, a stock producer continues:%n",
                SESSION_TIMEOUT_MS, (System.nanoTime() - killed) / 1e9);
            show(shell);

            assertThat(Nodes.brokerIdIn(shell.read(Nodes.CONTROLLER))).as("the new controller").isIn(2, 3);
            assertThat(clients.read("readings", 2)).extracting(ConsumerRecord::value).containsExactly("before", "after");
            System.out.println("A stock consumer has read both records from the new leader.");
        }
    }

    private void start(int id, Path data) throws IOException {
        var settings = new TreeMap<>(BrokerCluster.settings(id, 0, place));
        settings.put("log.dirs", data.toString());
        settings.put("zookeeper.session.timeout.ms", id == 1 ? SESSION_TIMEOUT_MS : "18000");
        brokers.put(id, EmbeddedBroker.start(BrokerConfig.of(settings)));
    }

    private static void show(SteppedClient shell) {
        for (var path : List.of(Nodes.CONTROLLER, "/brokers/topics/readings/partitions/0/state")) {
            System.out.printf("  %-45s %s%n", path, shell.read(path).text());
        }
    }
}
