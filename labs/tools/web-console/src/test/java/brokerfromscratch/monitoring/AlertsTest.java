package brokerfromscratch.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.brokers.metrics.Samples;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The alert rules")
class AlertsTest {
    private static final Path JAR = Path.of(System.getProperty("mini-broker.jar"));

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
