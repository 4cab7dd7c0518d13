package brokerfromscratch.checks.clients;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.stream.Stream;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The table of clients")
class ClientsTableCheck {
    private static final ClientProgram KAFKAJS = ClientProgram.named(List.of("kafkajs")).get(0);
    private static final ClientProgram KCAT = ClientProgram.named(List.of("kcat")).get(0);
    private static final String STALE = ResultTable.PAGE + " is stale; run: ./lab author clients --write";

    @TempDir
    private Path folder;

    @Test
    @DisplayName("in CLIENTS.md has each scenario and each client, and no failure")
    void results() throws IOException {
        var text = Files.readString(repository().resolve(ResultTable.PAGE));
        var table = text.substring(text.indexOf(ResultTable.BEGIN), text.indexOf(ResultTable.END));
        var rows = table.lines().filter(line -> line.startsWith("| ")).skip(1)
            .flatMap(line -> Stream.of(line.split("\\|")[1].trim().split(", ")));
        var passedByAll = table.lines().filter(line -> line.startsWith(ResultTable.ALL_PASS))
            .flatMap(line -> Stream.of(line.substring(ResultTable.ALL_PASS.length()).split(", |\\.$")));
        assertThat(Stream.concat(passedByAll, rows)).as(STALE)
            .containsExactlyInAnyOrderElementsOf(Arrays.stream(Scenario.values()).map(Scenario::title).toList());
        assertThat(table.lines().filter(line -> line.startsWith("| Scenario")).findFirst().orElseThrow())
            .as(STALE).contains(ClientProgram.ALL.stream().map(ClientProgram::name).toList());
        assertThat(table).doesNotContain("FAILED");
    }

    @Test
    @DisplayName("gives equal remarks one number and equal results one row, and says of a missing client that it was not run")
    void remarks() {
        var outcomes = new EnumMap<Scenario, Outcome>(Scenario.class);
        for (var scenario : Scenario.values()) {
            outcomes.put(scenario, new Outcome(Outcome.Kind.OK, ""));
        }
        outcomes.put(Scenario.TOPICS, new Outcome(Outcome.Kind.SKIPPED, "it cannot"));
        outcomes.put(Scenario.LARGE, new Outcome(Outcome.Kind.SKIPPED, "it cannot"));
        var text = new ResultTable(List.of(new ClientReport(KCAT, "kcat 9.9", outcomes),
            ClientReport.notRun(KAFKAJS, "there is no npm on the PATH"))).markdown();
        assertThat(text.lines()).contains("| Scenario | kcat 9.9 | kafkajs |", "| topics, large | skipped [2] | not run [1] |",
            "1. there is no npm on the PATH", "2. it cannot");
        assertThat(text.lines()).anyMatch(line -> line.startsWith("| metadata, ") && line.endsWith(" | ok | not run [1] |"));
    }

    @Test
    @DisplayName("has no row for a scenario that every client passes without a remark, and names it in a sentence")
    void passedByAll() {
        var outcomes = new EnumMap<Scenario, Outcome>(Scenario.class);
        outcomes.put(Scenario.TOPICS, new Outcome(Outcome.Kind.OK, ""));
        outcomes.put(Scenario.LARGE, new Outcome(Outcome.Kind.OK, "slowly"));
        var text = new ResultTable(List.of(new ClientReport(KCAT, "kcat", outcomes)), outcomes.keySet()).markdown();
        assertThat(text.strip().lines()).containsExactly(ResultTable.ALL_PASS + "topics.", "", "| Scenario | kcat |", "|---|---|",
            "| large | ok [1] |", "", "1. slowly");
    }

    @Test
    @DisplayName("replaces what stands between its two comments, and nothing else")
    void write() throws IOException {
        var file = Files.writeString(folder.resolve("CLIENTS.md"),
            "above\n" + ResultTable.BEGIN + "\nold\n" + ResultTable.END + "\nbelow\n");
        new ResultTable(List.of(ClientReport.notRun(KCAT, "why"))).write(file);
        assertThat(Files.readString(file)).startsWith("above\n" + ResultTable.BEGIN + "\n| Scenario | kcat |")
            .endsWith(ResultTable.END + "\nbelow\n").doesNotContain("old");
        Files.writeString(file, "no comments");
        Assertions.assertThatThrownBy(() -> new ResultTable(List.of()).write(file)).isInstanceOf(IllegalStateException.class);
    }

    @Test
    @DisplayName("understands what a program prints, and nothing that merely looks like it")
    void lines() {
        assertThat(Outcome.Line.of("ok from-time (read with X)")).contains(
            new Outcome.Line(Scenario.FROM_TIME, new Outcome(Outcome.Kind.OK, "read with X")));
        assertThat(Outcome.Line.of("FAILED acks-all: a: b")).contains(
            new Outcome.Line(Scenario.ACKS_ALL, Outcome.failed("a: b")));
        assertThat(Outcome.Line.of("ok everything")).isEmpty();
        assertThat(Outcome.Line.of("it is ok headers")).isEmpty();
    }

    @Test
    @DisplayName("counts a refusal only if the error names its cause, and nothing was stored")
    void refusals() {
        var refused = "error Topic authorization failed";
        assertThat(SecurityScenarios.judge(Scenario.NO_ACL, refused, 0).kind()).isEqualTo(Outcome.Kind.OK);
        assertThat(List.of(SecurityScenarios.judge(Scenario.NO_ACL, refused, 1),
            SecurityScenarios.judge(Scenario.NO_ACL, "error timeout", 0),
            SecurityScenarios.judge(Scenario.WRONG_PASSWORD, refused, 0),
            SecurityScenarios.judge(Scenario.TLS_PLAIN, "read something else", 1)))
            .extracting(Outcome::kind).containsOnly(Outcome.Kind.FAILED);
    }

    @Test
    @DisplayName("believes the file, not the client, about a codec")
    void codecOnDisk() throws IOException {
        var log = Files.createDirectories(folder.resolve("topic-0")).resolve("00000000000000000000.log");
        var preallocated = 200;
        Files.write(log, ByteBuffer.allocate(preallocated).put(batch(100, 1)).put(batch(80, 4)).array());
        assertThat(CodecOnDisk.of(folder, "topic")).containsExactly("gzip", "zstd");
    }

    private static byte[] batch(int size, int codec) {
        return ByteBuffer.allocate(size).putInt(8, size - 12).putShort(21, (short) codec).array();
    }

    private static Path repository() {
        var here = Path.of("").toAbsolutePath();
        while (!Files.exists(here.resolve("CONTRIBUTING.md"))) {
            here = here.getParent();
        }
        return here;
    }
}
