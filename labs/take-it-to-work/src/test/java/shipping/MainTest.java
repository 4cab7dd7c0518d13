package shipping;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import minibroker.testing.TestCluster;
import minibroker.testing.WithCluster;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@WithCluster
@DisplayName("The program")
class MainTest {
    @Test
    @DisplayName("sends readings, and its monitor prints those that it can read, until it gets a signal")
    void sendAndMonitor(TestCluster cluster, @TempDir Path folder) throws Exception {
        var address = cluster.bootstrapServers();
        try (var programs = new Programs(folder)) {
            assertThat(programs.start(Map.of("KAFKA_AKCS", "1"), address, "topics").awaitExit(0)).contains("WARN KAFKA_AKCS");
            var linger = Map.of("KAFKA_PRODUCER_LINGER_MS", "1", "KAFKA_LINGER_MS", "1");
            assertThat(programs.start(linger, address, "send", "c7", "-18").awaitExit(0))
                .contains("WARN KAFKA_PRODUCER_LINGER_MS is ignored").doesNotContain("WARN KAFKA_LINGER_MS");
            assertThat(programs.start(Map.of(), address, "send", "c7", "-18.5").awaitExit(0)).contains("not a whole number");
            programs.start(Map.of(), address, "send", "c7", "-17").awaitExit(0);

            var monitor = programs.start(Map.of(), address, "monitor");
            monitor.awaitOutput("c7 has -17 degrees");
            assertThat(monitor.output().lines().filter(line -> line.startsWith("c7 has")))
                .containsExactly("c7 has -18 degrees", "c7 has -17 degrees");
            monitor.process().destroy();
            assertThat(monitor.process().waitFor(60, SECONDS)).isTrue();
        }
    }
}
