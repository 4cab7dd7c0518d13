package brokerfromscratch.lab.explore;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.brokers.machine.Processes;
import brokerfromscratch.brokers.machine.Stamp;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.explore.DoctorCommand.Finding;
import brokerfromscratch.lab.explore.DoctorCommand.Level;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The doctor")
class DoctorTest {
    @Test
    @DisplayName("needs Java 17, and warns of a version that nobody has tested")
    void java() {
        assertThat(DoctorCommand.java(11).level()).isEqualTo(Level.FAIL);
        assertThat(DoctorCommand.java(17).level()).isEqualTo(Level.OK);
        assertThat(DoctorCommand.java(99).level()).isEqualTo(Level.WARN);
    }

    @Test
    @DisplayName("warns if mvn has a newer Java of its own")
    void javaOfMaven() {
        assertThat(DoctorCommand.javaOfMaven(25)).isEmpty();
        assertThat(DoctorCommand.javaOfMaven(27).orElseThrow().help()).contains("JAVA_HOME", "Homebrew");
    }

    @Test
    @DisplayName("finds a port that is in use, and a disk that is nearly full")
    void portAndDisk() throws IOException {
        try (var taken = new ServerSocket(0, 1, InetAddress.getByAddress(new byte[] {127, 0, 0, 1}))) {
            assertThat(DoctorCommand.port(taken.getLocalPort(), Optional.empty()).level()).isEqualTo(Level.WARN);
        }
        assertThat(DoctorCommand.disk(100).level()).isEqualTo(Level.FAIL);
        assertThat(DoctorCommand.disk(100_000).level()).isEqualTo(Level.OK);
    }

    @Test
    @DisplayName("fails if a command that it has tried fails, and keeps its output")
    void tried(@TempDir Path root) throws IOException {
        var finding = DoctorCommand.tried(new Repository(root), "labs", "work", new Processes.Ended(1, "no loopback"));

        assertThat(finding.level()).isEqualTo(Level.FAIL);
        assertThat(Path.of(finding.found().split("; see ")[1])).usingCharset(StandardCharsets.UTF_8).hasContent("no loopback");
    }

    @Test
    @DisplayName("names the parts that would need a network")
    void offline(@TempDir Path root) throws IOException {
        Stamp.ofPages(root, "book").save(List.of());

        assertThat(DoctorCommand.offline(new Repository(root), true).found()).endsWith(": Kafka's tools, slides");
    }

    @Test
    @DisplayName("says how to solve each problem, and fails only if the labs cannot work")
    void shows() {
        var out = new ByteArrayOutputStream();
        var terminal = Terminal.into(new PrintStream(out, true, StandardCharsets.UTF_8));
        assertThat(DoctorCommand.show(List.of(new Finding(Level.WARN, "b", "odd", "do this")), terminal)).isZero();
        assertThat(DoctorCommand.show(List.of(new Finding(Level.FAIL, "c", "bad", "do that")), terminal)).isEqualTo(1);
        assertThat(out.toString(StandardCharsets.UTF_8)).contains("warn  b", "-> do this", "fail  c", "-> do that");
    }
}
