package minibroker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import minibroker.simulator.SimNode;
import minibroker.simulator.Simulation;
import minibroker.wire.PeerClient;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.ApiVersionsResponse;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("REQUESTS.md")
class RequestsPageTest {
    private static final int CLIENTS = 9092;
    private static final int CONTROLLER = 9093;
    private static final int MINUTE_MS = 60_000;

    private final Simulation simulation = new Simulation(1);
    private final List<SimNode> machines = Stream.of("one", "two", "alone").map(simulation::addNode).toList();
    private final List<Broker> ready = new ArrayList<>();

    @Test
    @DisplayName("has the requests and versions that running brokers advertise, alone and in a quorum")
    void agrees() throws IOException {
        boot(1, "1@10.0.0.1:9093,2@10.0.0.2:9093");
        boot(2, "1@10.0.0.1:9093,2@10.0.0.2:9093");
        boot(3, "");
        assertThat(simulation.runUntil(() -> ready.size() == 3, MINUTE_MS)).isTrue();
        var forClients = advertisedAt(machines.get(0).address(CLIENTS));
        var forNodes = advertisedAt(machines.get(0).address(CONTROLLER));

        assertThat(advertisedAt(machines.get(2).address(CLIENTS))).isEqualTo(forClients);
        GeneratedTables.check(Path.of("REQUESTS.md"), Map.of("clients", table(forClients), "controller", table(forNodes),
                "missing", missingIn(forClients, forNodes))::get);
    }

    private static List<List<String>> table(Map<ApiKeys, String> versions) {
        var rows = new ArrayList<>(List.of(List.of("Key", "Request", "Versions")));
        versions.forEach((api, range) -> rows.add(List.of("" + api.id, api.name, range)));
        return rows;
    }

    private static List<List<String>> missingIn(Map<ApiKeys, String> forClients, Map<ApiKeys, String> forNodes) {
        var rows = new ArrayList<>(List.of(List.of("Key", "Request")));
        ApiKeys.brokerApis().stream().filter(api -> !forClients.containsKey(api) && !forNodes.containsKey(api))
                .forEach(api -> rows.add(List.of("" + api.id, api.name)));
        return rows;
    }

    /** Leaves out the versions of Produce that are advertised but rejected. */
    private Map<ApiKeys, String> advertisedAt(InetSocketAddress listener) {
        var versions = new EnumMap<ApiKeys, String>(ApiKeys.class);
        for (var line : ask(listener).data().apiKeys()) {
            var api = ApiKeys.forId(line.apiKey());
            versions.put(api, range(Math.max(line.minVersion(), api.oldestVersion()), line.maxVersion()));
        }
        return versions;
    }

    private ApiVersionsResponse ask(InetSocketAddress listener) {
        var responses = new ArrayList<ApiVersionsResponse>();
        simulation.addNode("to " + listener).boot(node -> new PeerClient(node.loop(), node.env().transport(), "page", 1 << 16)
                .<ApiVersionsResponse>send(listener, new ApiVersionsRequest.Builder().build(), MINUTE_MS,
                        (response, failure) -> responses.add(response)));
        simulation.runUntil(() -> !responses.isEmpty(), MINUTE_MS);
        assertThat(responses).singleElement().isNotNull();
        return responses.get(0);
    }

    private static String range(int oldest, int latest) {
        return oldest == latest ? "" + oldest : oldest + " to " + latest;
    }

    private void boot(int id, String voters) {
        var config = BrokerConfig.of(Map.of("node.id", "" + id, "controller.quorum.voters", voters,
                "listeners", "PLAINTEXT://10.0.0.%d:%d,CONTROLLER://10.0.0.%1$d:%d".formatted(id, CLIENTS, CONTROLLER),
                "controller.listener.names", "CONTROLLER", "log.dirs", "on-a-simulated-disk"));
        machines.get(id - 1).boot(node -> {
            try {
                Broker.start(node.env(), node.loop(), config, ready::add);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }
}
