package brokerfromscratch.checks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.abort;

import brokerfromscratch.brokers.Alerts;
import brokerfromscratch.brokers.Broker;
import brokerfromscratch.brokers.BrokerJar;
import brokerfromscratch.brokers.Exporter;
import brokerfromscratch.brokers.Samples;
import brokerfromscratch.testkit.Clients;
import brokerfromscratch.testkit.TemporaryFolders.IfPossible;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The alert rules")
@Tag("long")
class ExporterCheck {
    private static final Path JAR = Path.of(System.getProperty("mini-broker.jar")).toAbsolutePath();
    private static final Path RULES = JAR.getParent().resolveSibling("deploy/prometheus");

    @Test
    @DisplayName("use only metrics that Prometheus' exporter finds in a broker")
    void namesExist(@TempDir(deletionStrategy = IfPossible.class) Path folder) throws Exception {
        var used = Pattern.compile("kafka_\\w+").matcher(Files.readString(RULES.resolve("alerts.yaml"))).results()
                .map(MatchResult::group).toList();
        var exporter = Exporter.onFreePorts(JAR);
        var broker = new Broker(folder, exporter.addedTo(BrokerJar.of(JAR)));
        broker.start();
        try (var clients = Clients.of(broker.bootstrapServers())) {
            clients.producer().send(new ProducerRecord<>("cold.chain-1", "-18")).get();

            await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
                var samples = exporter.read(broker);
                assertThat(samples.all()).extracting(Samples.Sample::name).containsAll(used);
                assertThat(samples.sum("kafka_log_log_logendoffset", "topic=cold.chain-1", "partition=0")).isEqualTo(1);
            });
        } finally {
            broker.kill();
        }
    }

    @Test
    @DisplayName("pass their tests in promtool, if that is installed")
    void promtool() throws InterruptedException, IOException {
        Process promtool;
        try {
            promtool = new ProcessBuilder("promtool", "test", "rules", "alerts-test.yaml").directory(RULES.toFile())
                    .redirectErrorStream(true).start();
        } catch (IOException e) {
            promtool = abort("promtool is not on the PATH; Debian has it in the package prometheus");
        }
        var output = promtool.inputReader().lines().toList();

        assertThat(promtool.waitFor()).as(String.join("\n", output)).isZero();
    }

    @Test
    @DisplayName("are pending in the console at first, fire after their time, and end with their cause")
    void pendingThenFiring() throws IOException {
        var alerts = Alerts.of(JAR);
        var leader = Samples.parse("""
                kafka_controller_kafkacontroller_activecontrollercount 1.0
                kafka_server_replicamanager_underreplicatedpartitions 2.0""");
        var follower = Samples.parse("kafka_controller_kafkacontroller_activecontrollercount 0.0");
        var broken = Map.of("a", leader, "b", follower, "c", Samples.NONE);

        assertThat(words(alerts.evaluate(broken, 0))).containsExactly("BrokerDown [c]?", "UnderReplicatedPartitions [a]?");
        assertThat(words(alerts.evaluate(broken, 10_000))).containsExactly("BrokerDown [c]", "UnderReplicatedPartitions [a]");
        assertThat(words(alerts.evaluate(Map.of("b", follower), 11_000))).containsExactly("NoSingleController []?");
    }

    @Test
    @DisplayName("follow a counter in the console only while it grows, and only with the labels of the rule")
    void counters() throws IOException {
        var alerts = Alerts.of(JAR);

        assertThat(alerts.evaluate(errors(5, 5), 0)).isEmpty();
        assertThat(alerts.evaluate(errors(5, 9), 1_000)).isEmpty();
        assertThat(words(alerts.evaluate(errors(6, 9), 2_000))).containsExactly("RejectedRecords [a]?");
        assertThat(alerts.evaluate(errors(6, 9), 63_000)).isEmpty();
    }

    private static Map<String, Samples> errors(int tooLarge, int notLeader) {
        return Map.of("a", Samples.parse("""
                kafka_network_requestmetrics_errors_total{error="MESSAGE_TOO_LARGE",request="Produce"} %s
                kafka_network_requestmetrics_errors_total{error="NOT_LEADER_OR_FOLLOWER",request="Produce"} %s"""
                .formatted(tooLarge, notLeader)));
    }

    /** An alert that is pending ends with a question mark. */
    private static List<String> words(List<Alerts.Alert> alerts) {
        return alerts.stream().map(alert -> alert.name() + " " + alert.brokers() + (alert.isFiring() ? "" : "?")).toList();
    }
}
