package minibroker;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The broker as a process")
class BrokerMainTest {
    @Test
    @DisplayName("prints the options of the JVM, so that the jar needs no other file")
    void printsJvmOptions() throws Exception {
        var broker = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-cp", System.getProperty("java.class.path"), BrokerMain.class.getName(), "--jvm-options").start();

        assertThat(broker.getInputStream()).hasBinaryContent(Files.readAllBytes(Path.of("config", "jvm.options")));
        assertThat(broker.waitFor()).isZero();
    }

    @Test
    @DisplayName("stops cleanly after a byte on its standard input, if it was started so, and logs when")
    void stopsOnInput(@TempDir Path folder) throws Exception {
        var log = folder.resolve("broker.log");
        var broker = start(folder, log);
        try (var output = broker.inputReader(); var input = broker.getOutputStream()) {
            assertThat(output.readLine()).startsWith("ready: ");
            input.write('\n');
            input.flush();
            assertThat(broker.waitFor()).isZero();
            assertThat(log).content(UTF_8).contains("stopped;");
            assertThat(Files.readAllLines(log)).filteredOn(line -> line.contains(" minibroker."))
                .isNotEmpty().allMatch(line -> line.matches("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d\\.\\d{3}\\S+ .*"));
        } finally {
            broker.destroyForcibly();
        }
    }

    @Test
    @Tag("long")
    @DisplayName("reports a stop at which the disk rejects a write, and does not call it a start")
    void stopFails(@TempDir Path folder) throws Exception {
        var log = folder.resolve("broker.log");
        var broker = start(folder, log);
        try (var output = broker.inputReader(); var input = broker.getOutputStream()) {
            assertThat(output.readLine()).startsWith("ready: ");
            Files.createDirectories(folder.resolve("data/.kafka_cleanshutdown/in-the-way"));
            input.write('\n');
            input.flush();
            assertThat(broker.waitFor()).isOne();
            assertThat(log).content(UTF_8).contains("could not stop cleanly").doesNotContain("cannot start");
        } finally {
            broker.destroyForcibly();
        }
    }

    private static Process start(Path folder, Path log) throws IOException {
        var properties = new Properties();
        properties.setProperty("node.id", "1");
        properties.setProperty("listeners", "PLAINTEXT://127.0.0.1:0");
        properties.setProperty("log.dirs", folder.resolve("data").toString());
        var file = folder.resolve("server.properties");
        try (var out = Files.newOutputStream(file)) {
            properties.store(out, null);
        }
        return new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Dorg.slf4j.simpleLogger.defaultLogLevel=info",
            "-Dminibroker.stop.on.input=true", "-cp", System.getProperty("java.class.path"), BrokerMain.class.getName(),
            file.toString()).redirectError(log.toFile()).start();
    }
}
