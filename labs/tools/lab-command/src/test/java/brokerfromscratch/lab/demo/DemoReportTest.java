package brokerfromscratch.lab.demo;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.brokers.Broker;
import brokerfromscratch.brokers.BrokerCluster;
import brokerfromscratch.brokers.BrokerJar;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.demo.Finding.Guarantee;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The demo's report")
class DemoReportTest {
    private static final List<StoredLine> READ = IntStream.range(0, 3)
        .mapToObj(n -> new StoredLine(0, n, new Line(n, "a.md", "two words"))).toList();

    @Test
    @DisplayName("ends in one line of totals")
    void totals() {
        var lines = report(List.of());

        assertThat(lines.get(lines.size() - 1)).isEqualTo("demo: 3 lines, 6 words, 0 acknowledged lines lost");
        assertThat(lines).noneMatch(line -> line.contains("BROKEN"));
    }

    @Test
    @DisplayName("recommends the small broker to a newcomer, and the short route as the second choice")
    void advice(@TempDir Path root) throws IOException {
        Files.createFile(Files.createDirectories(root.resolve("labs/31-38-own-broker/steps")).resolve("31-own-topics.yaml"));

        var lines = report(outcome(List.of(), Map.of("two", 3L, "words", 3L), Optional.empty()), root);

        assertThat(lines.get(lines.size() - 4)).endsWith("lab start --tasks, and open labs/31-38-own-broker in your IDE.");
        assertThat(lines.get(lines.size() - 3)).endsWith("lab --route short");
    }

    @Test
    @DisplayName("names each broken promise with its number of lines and an example; only lost lines count as lost")
    void broken() {
        var lines = report(List.of(new Finding(Guarantee.NOTHING_LOST, "line 7"), new Finding(Guarantee.NOTHING_LOST, "line 8"),
            new Finding(Guarantee.NOTHING_DUPLICATED, "line 1")));

        assertThat(lines).anyMatch(line -> line.matches(" *BROKEN +lines that are lost: 2"))
            .anyMatch(line -> line.matches(" *BROKEN +lines that are duplicated: 1"))
            .anyMatch(line -> line.contains("lost: line 7"));
        assertThat(lines.get(lines.size() - 1)).isEqualTo("demo: 3 lines, 6 words, 2 acknowledged lines lost");
    }

    @Test
    @DisplayName("reports words that are missing in the counts, and words that are counted twice")
    void counts() {
        assertThat(report(List.of(), Map.of("two", 3L, "words", 3L)))
            .anyMatch(line -> line.contains("every word count matches"))
            .noneMatch(line -> line.contains("more than once"));
        assertThat(report(List.of(), Map.of("two", 5L, "words", 3L))).noneMatch(line -> line.contains("is exact"))
            .anyMatch(line -> line.matches(" *BROKEN +2 occurrences of words were counted more than once"));
        assertThat(report(List.of(), Map.of("two", 5L, "words", 2L)))
            .anyMatch(line -> line.matches(" *BROKEN +1 occurrences of words were not counted"));
    }

    @Test
    @DisplayName("does not blame the broker for low counts of a word count that has not finished, but still for a lost line")
    void unfinished() {
        var slow = outcome(List.of(), Map.of("two", 1L), Optional.of("gave up waiting"));
        var lost = outcome(List.of(new Finding(Guarantee.NOTHING_LOST, "line 7")), Map.of(), Optional.of("gave up waiting"));

        assertThat(report(slow)).anyMatch(line -> line.contains("not judged: gave up waiting"))
            .noneMatch(line -> line.contains("BROKEN") || line.contains("lost data") || line.contains("is exact"));
        assertThat(slow.exitCode()).isEqualTo(3);
        assertThat(report(lost)).contains("The broker lost data: see BROKEN above.");
        assertThat(lost.exitCode()).isEqualTo(1);
    }

    @Test
    @DisplayName("says where the data lies, as one would type it in the repository's folder")
    void places() {
        assertThat(report(List.of())).anyMatch(line -> line.contains(Path.of("target", "demo", "run-1", "data").toString())
            && line.contains("kept until the next demo"));
    }

    private static List<String> report(List<Finding> findings) {
        return report(findings, Map.of("two", 3L, "words", 3L));
    }

    private static List<String> report(List<Finding> findings, Map<String, Long> counted) {
        return report(outcome(findings, counted, Optional.empty()));
    }

    private static Demo.Outcome outcome(List<Finding> findings, Map<String, Long> counted, Optional<String> unfinished) {
        var expected = new WordCount();
        READ.forEach(stored -> expected.add(stored.line().text()));
        return new Demo.Outcome(READ, findings, expected, counted, unfinished);
    }

    private static List<String> report(Demo.Outcome outcome) {
        return report(outcome, Path.of("somewhere"));
    }

    private static List<String> report(Demo.Outcome outcome, Path root) {
        var repository = new Repository(root);
        var out = new ByteArrayOutputStream();
        var terminal = new Terminal(new PrintStream(out, true, StandardCharsets.UTF_8), StandardCharsets.UTF_8);
        var broker = new Broker(repository.demos().resolve("run-1"), BrokerJar.of(repository.brokerJar()));
        new DemoReport(repository, BrokerCluster.of(broker), false, terminal).tell(outcome, false, 1.5);
        return out.toString(StandardCharsets.UTF_8).lines().toList();
    }
}
