package brokerfromscratch.checks;

import static brokerfromscratch.testkit.ClusterKind.PROCESS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import brokerfromscratch.brokers.machine.Processes;
import brokerfromscratch.testkit.Cluster;
import brokerfromscratch.testkit.ClusterTest;
import brokerfromscratch.testkit.MiniBrokerOnly;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Follows the page "Word count in three terminals". It runs only for a release, because it downloads Kafka's tools. */
@MiniBrokerOnly("Kafka's tools are made for Kafka; here they judge our broker")
@ClusterTest(on = PROCESS, settings = {"group.initial.rebalance.delay.ms=0", "offsets.topic.num.partitions=5"})
@Tag("release")
class ThreeTerminalsCheck {
    private static final Path ROOT = Path.of("../../..").toAbsolutePath().normalize();
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final Pattern CODE = Pattern.compile("`(.+?)`");

    private final List<Process> started = new ArrayList<>();
    private String address;
    private Path folder;

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)                      // the first tool downloads Kafka's jars
    @DisplayName("the commands of the page show the counts that it prints, also after a restart of the program")
    void followsThePage(Cluster cluster, @TempDir Path outputs) throws Exception {
        address = cluster.bootstrapServers();
        folder = outputs;
        var first = block("program", "----");
        for (var command : first.subList(0, 2)) {
            var tool = start(command, "topics");
            await().atMost(TIMEOUT).until(() -> !tool.isAlive());
            assertThat(printed("topics")).anyMatch(line -> line.startsWith("Created topic"));
        }
        var program = start(first.get(2), "program");
        var producer = start(block("producer", "----").get(0), "producer");
        start(block("consumer", "----").get(0), "consumer");

        var expected = new ArrayList<String>();
        for (var row : block("lines", "|===").stream().filter(line -> line.startsWith("|`")).map(this::code).toList()) {
            type(producer, row.get(0));
            expected.addAll(row.subList(1, row.size()));
            awaitCounts(expected);
        }
        program.destroy();
        await().atMost(TIMEOUT).until(() -> !program.isAlive());
        type(producer, "the end");
        start(first.get(2), "program");
        expected.addAll(code(after("again").get(0)));
        awaitCounts(expected);
    }

    private void awaitCounts(List<String> expected) {
        await().atMost(TIMEOUT).until(() -> printed("consumer"), lines -> lines.size() >= expected.size());
        assertThat(printed("consumer")).isEqualTo(expected);
    }

    private static void type(Process producer, String line) throws IOException {
        producer.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
        producer.getOutputStream().flush();
    }

    /** Runs a line of the page with the address of the cluster. */
    private Process start(String line, String terminal) throws IOException {
        var words = List.of(line.replace("127.0.0.1:9092", address).split(" "));
        var command = Processes.java();
        if (words.get(0).equals("java")) {
            command.addAll(words.subList(1, words.size()));
        } else {
            var libs = System.getProperty("apache.kafka.libs", "");
            command.addAll(List.of("-Dlab.root=" + ROOT, "-jar", "labs/tools/lab-command/target/lab-command.jar", "kafka",
                libs.isEmpty() ? "--yes" : "--libs=" + libs));
            command.addAll(words.subList(2, words.size()));
            command.addAll(List.of("--bootstrap-server", address));
        }
        started.add(new ProcessBuilder(command).directory(ROOT.toFile()).redirectOutput(folder.resolve(terminal).toFile())
            .redirectError(folder.resolve(terminal + "-errors").toFile()).start());
        return started.get(started.size() - 1);
    }

    private List<String> printed(String terminal) {
        try {
            return Files.readAllLines(folder.resolve(terminal));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<String> after(String id) throws IOException {
        return Files.readAllLines(ROOT.resolve("book/word-count-in-three-terminals.adoc")).stream()
            .dropWhile(line -> !line.startsWith("[#" + id)).skip(1).toList();
    }

    private static List<String> block(String id, String end) throws IOException {
        return after(id).stream().skip(1).takeWhile(line -> !line.equals(end)).toList();
    }

    private List<String> code(String line) {
        return CODE.matcher(line).results().map(found -> found.group(1)).toList();
    }

    @AfterEach
    void endAll() {
        var all = started.stream().flatMap(each -> Stream.concat(each.descendants(), Stream.of(each.toHandle()))).toList();
        all.forEach(ProcessHandle::destroyForcibly);
        await().atMost(TIMEOUT).until(() -> all.stream().noneMatch(ProcessHandle::isAlive));
    }
}
