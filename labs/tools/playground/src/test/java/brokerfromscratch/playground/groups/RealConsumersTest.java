package brokerfromscratch.playground.groups;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import minibroker.BrokerConfig;
import minibroker.EmbeddedBroker;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Most of a game is waiting for a real timeout, so a few games run at the same time, each on its own broker. */
@DisplayName("Real KafkaConsumers have the same outcome as the model")
@Tag("release")
class RealConsumersTest {
    private static final int AT_A_TIME = 6;

    @TestFactory
    @DisplayName("in each solution, in the same moves with the changed setting, and with the other protocols")
    Stream<DynamicTest> games(@TempDir Path folder) {
        var requests = new ArrayList<String>();
        for (var name : List.of("endless-rebalance", "processed-twice", "skipped")) {
            var solution = Games.address("challenge=" + name).challenge().solutionRequest();
            requests.addAll(List.of(solution + "&protocol=cooperative", solution + "&protocol=consumer"));
        }
        Games.solutions().forEach(solution -> requests.addAll(List.of(solution, Games.changed(solution))));
        var threads = Executors.newFixedThreadPool(AT_A_TIME);
        var tests = new ArrayList<DynamicTest>();
        for (var request : requests) {
            var scene = Games.scene(Games.play(request));
            var logs = folder.resolve("broker-" + tests.size());
            var result = threads.submit(() -> repeat(scene, logs));
            tests.add(DynamicTest.dynamicTest(request, result::get));
        }
        threads.shutdown();
        return tests.stream();
    }

    private static Void repeat(GroupScene end, Path logs) throws Exception {
        var settings = new TreeMap<>(Group.brokerSettings());
        settings.put("listeners", "PLAINTEXT://127.0.0.1:0");
        settings.put("log.dirs", logs.toString());
        try (var broker = EmbeddedBroker.start(BrokerConfig.of(settings));
                var group = new RealGroup(end.setup(), "127.0.0.1:" + broker.port())) {
            for (var event : end.events().list()) {
                group.repeat(event);
            }
            group.assertSameOutcome(end);
        }
        return null;
    }
}
