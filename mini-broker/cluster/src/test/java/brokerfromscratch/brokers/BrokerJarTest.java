package brokerfromscratch.brokers;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("How the broker is started")
class BrokerJarTest {
    @TempDir
    private Path root;

    @Test
    @DisplayName("with a small heap, the serial collector, the fast JIT compiler, the jar and its properties file")
    void flags() {
        var jar = root.resolve("mini-broker.jar");

        var command = BrokerJar.of(jar).apply(root.resolve("server.properties"));

        assertThat(command.get(0)).isEqualTo(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        assertThat(command.subList(1, command.size()))
            .filteredOn(word -> !word.equals("-Dminibroker.stop.on.input=true"))        // only on Windows
            .containsExactly("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow", "-Xmx256m", "-XX:MaxNewSize=16m",
                "-jar", jar.toString(), root.resolve("server.properties").toString());
    }
}
