package shipping;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static shipping.Topics.eventually;

import java.nio.file.Files;
import java.nio.file.Path;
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
        Main.main(new String[] {address, "topics"});
        for (var celsius : new String[] {"-18", "sensor error", "-17"}) {
            Main.main(new String[] {address, "send", "c7", celsius});
        }

        var output = folder.resolve("output.txt");
        var monitor = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"), Main.class.getName(), address, "monitor")
            .redirectOutput(output.toFile()).redirectError(folder.resolve("log.txt").toFile()).start();
        try {
            eventually().untilAsserted(
                () -> assertThat(Files.readAllLines(output)).containsExactly("c7 has -18 degrees", "c7 has -17 degrees"));
            monitor.destroy();
            assertThat(monitor.waitFor(60, SECONDS)).isTrue();
        } finally {
            monitor.destroyForcibly();
        }
    }
}
