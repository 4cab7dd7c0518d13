package minibroker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import minibroker.log.AtomicFile;
import minibroker.simulator.SimNode;
import minibroker.simulator.Simulation;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("With a Raft quorum, a second process with the id of a broker")
class OneIdTest {
    private static final String VOTERS = "1@10.0.0.1:9093,2@10.0.0.2:9093,3@10.0.0.3:9093";
    private static final int MINUTE_MS = 60_000;

    private final Simulation simulation = new Simulation(35);
    private final List<SimNode> machines = Stream.of("one", "two", "three", "copy").map(simulation::addNode).toList();
    private final SimNode first = machines.get(0);
    private final SimNode copy = machines.get(3);
    private final Map<String, Broker> ready = new TreeMap<>();

    @BeforeEach
    void startCluster() {
        List.of(1, 2, 3).forEach(id -> boot(machines.get(id - 1), id, VOTERS));
        assertThat(simulation.runUntil(() -> ready.size() == 3, MINUTE_MS)).isTrue();
    }

    @Test
    @DisplayName("ends before it takes part in the quorum")
    void sameVoters() {
        boot(copy, 1, VOTERS);
        assertEnds("another process answers at 10.0.0.1:9093");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    @DisplayName("ends with a copy of the directory and its own address as a voter, whether the first one leads or follows")
    void editedVoters(int id) throws IOException {
        copyIdentity(machines.get(id - 1));
        boot(copy, id, VOTERS.replace("10.0.0." + id, "10.0.0.4"));
        assertEnds("Give each broker a node.id");
        assertThat(ready).doesNotContainKey("copy");
    }

    @Test
    @DisplayName("ends with an empty directory although the first one is down, which can then start again")
    void whileFirstIsDown() {
        first.kill();
        boot(copy, 1, VOTERS);
        assertEnds("it belongs to another data directory");

        copy.kill();
        boot(first, 1, VOTERS);
        assertThat(simulation.runUntil(() -> ready.containsKey("one"), MINUTE_MS)).isTrue();
    }

    @Test
    @DisplayName("ends the first one, if it has registered while that was cut off")
    void replaced() throws IOException {
        copyIdentity(first);
        simulation.network().isolate(first);
        boot(copy, 1, VOTERS);
        assertThat(simulation.runUntil(() -> ready.containsKey("copy"), MINUTE_MS)).isTrue();

        simulation.network().rejoin(first);
        assertEnds("another process has registered with it at {PLAINTEXT=10.0.0.4:9092}");
    }

    private void assertEnds(String message) {
        assertThatThrownBy(() -> simulation.runFor(MINUTE_MS)).hasStackTraceContaining(message);
    }

    private void copyIdentity(SimNode original) throws IOException {
        var identity = new AtomicFile(original.disk(), "meta.properties").read().orElseThrow();
        copy.disk().plugIn();
        new AtomicFile(copy.disk(), "meta.properties").replace(identity);
    }

    private void boot(SimNode machine, int id, String voters) {
        var host = "://10.0.0." + (machines.indexOf(machine) + 1);
        var config = BrokerConfig.of(Map.of("node.id", "" + id, "controller.quorum.voters", voters,
                "listeners", "PLAINTEXT" + host + ":9092,CONTROLLER" + host + ":9093",
                "controller.listener.names", "CONTROLLER", "log.dirs", "on-a-simulated-disk"));
        ready.remove(machine.name());
        machine.boot(node -> {
            try {
                Broker.start(node.env(), node.loop(), config, broker -> ready.put(machine.name(), broker));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }
}
