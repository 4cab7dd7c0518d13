package minibroker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import minibroker.simulator.SimNode;
import minibroker.simulator.Simulation;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("Of three brokers with an inner and an outer address")
class SimulatedPodsTest {
    private static final String READY = "ready";

    private final Simulation simulation = new Simulation(26);
    private final List<SimNode> pods = Stream.of("zero", "one", "two").map(simulation::addNode).toList();
    private final Map<Integer, String> readiness = new TreeMap<>();
    private final Map<Integer, Broker> brokers = new TreeMap<>();

    @BeforeEach
    void startCluster() {
        List.of(0, 1, 2).forEach(id -> boot(id, "machine-" + id, false));
        awaitAllReady();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    @DisplayName("only the one that is cut off is not ready, whether it is the controller or not")
    void cutOff(int id) {
        simulation.network().isolate(pods.get(id));
        simulation.runFor(5_500);
        assertThat(readiness.get(id)).isEqualTo("it has no contact with the controller");
        assertThat(readiness.values()).filteredOn(READY::equals).hasSize(2);

        simulation.network().rejoin(pods.get(id));
        awaitAllReady();
    }

    @Test
    @DisplayName("one joins with an empty disk and another outer address")
    void lostMachine() {
        pods.get(2).losePower();
        simulation.runFor(5_000);
        boot(2, "spare-machine", true);
        awaitAllReady();
    }

    @Test
    @DisplayName("it waits if a second one has failed, even if nobody has fenced that one yet")
    void waitsForTheSecond() {
        pods.get(2).losePower();
        simulation.runFor(5_000);
        simulation.network().isolate(pods.get(1));
        boot(2, "spare-machine", true);

        simulation.runFor(30_000);
        assertThat(readiness.get(2)).isEqualTo("starting");

        simulation.network().rejoin(pods.get(1));
        simulation.runFor(15_000);                              // until its attempts to connect have timed out
        awaitAllReady();
    }

    @Test
    @DisplayName("it needs a confirmation if a second one fails while it joins")
    void secondFailure() {
        pods.get(2).losePower();
        simulation.runFor(5_000);
        boot(2, "spare-machine", true);
        simulation.runFor(1_000);
        var second = brokers.get(0).isController() ? 1 : 0;     // the controller would be fenced only after an election
        simulation.network().isolate(pods.get(second));

        assertThatThrownBy(() -> simulation.runFor(30_000))
                .hasStackTraceContaining("replacement.directory.id=")
                .hasStackTraceContaining("Broker(s) [" + second + "] are not running");
    }

    @Test
    @DisplayName("two with empty disks found no new cluster while the third is down")
    void twoEmptyDisks() {
        pods.forEach(SimNode::losePower);
        List.of(0, 1).forEach(id -> boot(id, "machine-" + id, true));

        simulation.runFor(30_000);

        assertThat(List.of(readiness.get(0), readiness.get(1))).containsOnly("starting");
    }

    private void awaitAllReady() {
        simulation.runUntil(() -> readiness.values().stream().allMatch(READY::equals), 30_000);
        assertThat(readiness.values()).containsExactly(READY, READY, READY);
    }

    private void boot(int id, String machine, boolean hasNewDisk) {
        var inner = "10.0.0." + (id + 1);
        var config = BrokerConfig.of(Map.of("node.id", "" + id, "log.dirs", "on-a-simulated-disk",
                "controller.quorum.voters", "0@10.0.0.1:9093,1@10.0.0.2:9093,2@10.0.0.3:9093",
                "listeners", "PLAINTEXT://%s:9092,CONTROLLER://%<s:9093,OUTSIDE://%<s:9094".formatted(inner),
                "advertised.listeners", "PLAINTEXT://%s:9092,OUTSIDE://%s:9094".formatted(inner, machine),
                "listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,OUTSIDE:PLAINTEXT",
                "controller.listener.names", "CONTROLLER"));
        var disk = hasNewDisk ? pods.get(id).addDisk() : pods.get(id).disk();
        readiness.put(id, "starting");
        pods.get(id).boot(node -> {
            try {
                brokers.put(id, Broker.start(node.env().with(disk), node.loop(), config,
                        broker -> broker.watchReadiness(obstacle -> readiness.put(id, obstacle.orElse(READY)))));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }
}
