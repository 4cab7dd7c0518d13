package minibroker.controller;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import minibroker.metadata.ClusterMetadata;
import minibroker.metadata.Endpoint;
import minibroker.metadata.MetadataChange;
import minibroker.metadata.MetadataRecord;
import minibroker.metadata.MetadataRecord.PartitionRecord;
import minibroker.metadata.MetadataRecord.TopicRecord;
import minibroker.runtime.Settings;
import minibroker.simulator.SimNode;
import minibroker.simulator.Simulation;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The controller")
class ControllerTest {
    private static final Uuid ID = new Uuid(1, 5);

    private final Simulation simulation = new Simulation(1);
    private final SimNode node = simulation.addNode("broker1");
    private final Map<Integer, Long> lastHeardMs = new TreeMap<>(Map.of(2, 0L));
    private boolean isController = true;
    private boolean isConnected = true;
    private ClusterMetadata metadata;

    private final class Quorum implements Controller.Quorum {
        @Override
        public boolean isController() {
            return isController;
        }

        @Override
        public long silentMs(int brokerId) {
            return simulation.nowMs() - lastHeardMs.get(brokerId);
        }

        @Override
        public boolean isConnected(int brokerId) {
            return isConnected;
        }
    }

    /** Brokers 1 and 2 replicate one partition; 2 leads it. Broker 1 is the controller. */
    @BeforeEach
    void start() {
        node.boot(self -> {
            metadata = new ClusterMetadata(1, new CommittingJournal(self.loop()));
            metadata.start();
            for (int id = 1; id <= 2; id++) {
                var broker = id;
                var endpoints = Map.of("PLAINTEXT", new Endpoint("broker" + id, 9092));
                metadata.change(image -> new MetadataChange(
                        List.of(new MetadataRecord.RegisterBrokerRecord(broker, 0, endpoints, null)), error -> {}));
            }
            metadata.change(image -> new MetadataChange(List.of(new TopicRecord("readings", ID),
                    new PartitionRecord(ID, 0, List.of(2, 1), List.of(2, 1), 2, 0, 0)), error -> {}));
            var settings = Settings.of(ControllerSettings.ALL, Map.of("broker.session.timeout.ms", "9000"));
            new Controller(self.loop(), metadata, new Quorum(), settings, (image, topic) -> false).start();
        });
    }

    private PartitionRecord partition() {
        return metadata.image().topic("readings").orElseThrow().partition(0).orElseThrow();
    }

    @Test
    @DisplayName("fences a broker that it has not heard for the session timeout, and elects another leader")
    void silence() {
        simulation.runFor(8_900);
        assertThat(metadata.image().isAvailable(2)).isTrue();
        simulation.runFor(1_000);
        assertThat(metadata.image().isAvailable(2)).isFalse();
        assertThat(partition().leader()).isEqualTo(1);
    }

    @Test
    @DisplayName("waits only three seconds for a broker that has closed its connection")
    void closedConnection() {
        isConnected = false;
        simulation.runFor(2_900);
        assertThat(metadata.image().isAvailable(2)).isTrue();
        simulation.runFor(1_000);
        assertThat(metadata.image().isAvailable(2)).isFalse();
    }

    @Test
    @DisplayName("leaves this to others when it is no longer the controller")
    void notTheController() {
        isController = false;
        simulation.runFor(60_000);
        assertThat(metadata.image().isAvailable(2)).isTrue();
    }

    @Test
    @DisplayName("returns a partition to its preferred leader after a while, once it is in sync")
    void rebalance() {
        lastHeardMs.put(2, Long.MAX_VALUE);                    // always
        node.loop().submit(() -> metadata.change(image -> new MetadataChange(
                List.of(partition().withLeader(1, List.of(2, 1))), error -> {})));
        simulation.runFor(299_000);
        assertThat(partition().leader()).isEqualTo(1);
        simulation.runFor(2_000);
        assertThat(partition().leader()).isEqualTo(2);
    }
}
