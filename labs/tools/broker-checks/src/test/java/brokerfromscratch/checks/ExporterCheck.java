package brokerfromscratch.checks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.abort;

import brokerfromscratch.brokers.Broker;
import brokerfromscratch.brokers.BrokerJar;
import brokerfromscratch.brokers.metrics.Exporter;
import brokerfromscratch.brokers.metrics.Samples;
import brokerfromscratch.testkit.Clients;
import brokerfromscratch.testkit.TemporaryFolders.IfPossible;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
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
}
