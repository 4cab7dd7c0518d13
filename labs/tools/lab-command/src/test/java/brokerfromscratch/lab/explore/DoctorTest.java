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
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The doctor")
class DoctorTest {
    @Test
    @DisplayName("warns of a version of Java that nobody has tested")
    void java() {
        assertThat(DoctorCommand.java(25).level()).isEqualTo(Level.OK);
        assertThat(DoctorCommand.java(99).level()).isEqualTo(Level.WARN);
    }

    @Test
    @DisplayName("agrees with the README and the workflow on the newest tested Java")
    void newestJava() throws IOException {
        var newest = DoctorCommand.NEWEST_TESTED_JAVA;
        assertThat(Files.readString(Path.of("../../../README.md"))).contains("25 to " + newest);
        assertThat(Files.readString(Path.of("../../../.github/workflows/build.yml"))).contains("jdk: " + newest + "}");
    }

    @Test
    @DisplayName("warns if mvn has an older or newer Java of its own")
    void javaOfMaven() {
        assertThat(DoctorCommand.javaOfMaven(27)).isEmpty();
        assertThat(DoctorCommand.javaOfMaven(21)).isPresent();
        assertThat(DoctorCommand.javaOfMaven(99).orElseThrow().help()).contains("JAVA_HOME", "Homebrew");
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
    @DisplayName("shows the last words of a command that has failed, and guesses no cause")
    void reason(@TempDir Path root) throws IOException {
        var reason = "Error occurred during initialization of VM\nToo small maximum heap";

        assertThat(DoctorCommand.tried(new Repository(root), "labs", "work", new Processes.Ended(1, reason + "\n\n")).help())
            .isEqualTo(reason);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        <proxy ><host>work</host></proxy>                        | Maven is set up
        <!-- <proxy><host>work</host></proxy> -->                | HTTPS_PROXY is set
        <proxy><active> False </active><host>work</host></proxy> | HTTPS_PROXY is set
        <proxy><!-- <host>work</host> --></proxy>                | HTTPS_PROXY is set
        <proxy><host>work</proxy>                                | settings.xml:2
        """)
    @DisplayName("counts only an active proxy in Maven's settings, and names the line of a syntax error there")
    void proxy(String proxies, String expected, @TempDir Path folder) throws IOException {
        var xml = "<settings xmlns='http://maven.apache.org/SETTINGS/1.2.0'>\n<proxies>" + proxies + "</proxies></settings>";
        var settings = Files.writeString(folder.resolve("settings.xml"), xml, StandardCharsets.UTF_16);

        assertThat(DoctorCommand.proxy(Map.of("HTTPS_PROXY", "work"), settings).found()).contains(expected);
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
