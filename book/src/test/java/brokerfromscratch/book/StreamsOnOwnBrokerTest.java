package brokerfromscratch.book;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.course.Progress;
import brokerfromscratch.lab.pieces.Pieces;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The learner's broker and programs are the alternative answers, so none of them is ours. */
@DisplayName("On three nodes of a learner's small broker,")
@Tag("long")
class StreamsOnOwnBrokerTest {
    private static final Path ROOT = Path.of(System.getProperty("book.root")).toAbsolutePath().normalize();
    private static final Path SANDBOX = ROOT.resolve("book/target/own-streams");
    private static final String LAB_23 = "labs/23-tables-and-windows/src/main/java/workbook/tables/";
    private static final String HAS_METHOD =
        "Stream.of(Class.forName(\"%s\").getDeclaredMethods()).anyMatch(each -> each.getName().equals(\"%s\"))";

    @TempDir
    private Path folder;
    private SandboxRepository sandbox;

    @BeforeEach
    void buildTheBroker() throws IOException {
        sandbox = SandboxRepository.copyOf(ROOT, SANDBOX);
        sandbox.setOwnBroker(Pieces.read(ROOT.resolve(PieceBlocks.MODULE)).withAlternatives().programAfter(38, 3));
    }

    @Test
    @DisplayName("their word count survives the leader as chapter 12 shows, even if their lab 23 doesn't compile")
    void wordCount() throws IOException, InterruptedException {
        sandbox.setFile("labs/12-word-count/src/main/java/wordcount/WordCountTopology.java",
            "solutions/12-word-count/answers/alternatives/loops/WordCountTopology.java");
        Files.writeString(SANDBOX.resolve(LAB_23 + "Alarms.java"), "// 13 \u00b0C\nclass Alarms {",
            Charset.forName("windows-1252"));

        var said = typeTranscripts("12-word-count", "wordcount.WordCountTopology", "pairs");

        assertThat(said).containsSubsequence("Yours in 12-word-count: WordCountTopology",
            "Yours in 23-tables-and-windows: nothing", "Alarms.java is not used", "three nodes of your broker");
    }

    @Test
    @DisplayName("their lab 23 raises the alarm and reports the warm hour after a kill, as chapter 23 shows")
    void tablesAndWindows() throws IOException, InterruptedException {
        sandbox.setFile(LAB_23 + "HourlyAverages.java",
            "solutions/23-tables-and-windows/answers/alternatives/maps-the-stream/HourlyAverages.java");

        var said = typeTranscripts("23-tables-and-windows", "workbook.tables.HourlyAverages", "add");

        assertThat(said).doesNotContain("12-word-count").containsSubsequence("Yours in 23-tables-and-windows: HourlyAverages",
            "The rest of labs 12 and 23 is the finished code", "three nodes of your broker");
    }

    @Test
    @DisplayName("the shell doesn't mention labs 12 and 23 before the learner has begun one")
    void notBegun() throws IOException, InterruptedException {
        var said = inLearnersShell(Files.createFile(folder.resolve("empty.jsh")));

        assertThat(said).contains("three nodes of your broker").doesNotContain("Yours in", "labs 12 and 23");
    }

    @Test
    @DisplayName("a learner who has started lab 12 but written nothing is told that our topology runs")
    void onlyStarted() throws IOException, InterruptedException {
        Progress.of(new Repository(SANDBOX)).started("12");

        var said = inLearnersShell(Files.createFile(folder.resolve("empty.jsh")));

        assertThat(said).contains("Yours in 12-word-count: nothing", "is the finished code").doesNotContain("Yours in 23");
    }

    /** Compares the answers with the chapter, makes sure that a class has a method that ours lacks, and returns all output. */
    private String typeTranscripts(String chapter, String learnersClass, String method) throws IOException, InterruptedException {
        var blocks = Block.in(ROOT, Path.of("book/chapters", chapter + ".adoc")).stream().filter(block -> block.has("own"))
            .toList();
        var methods = new Block.Exchange(0, List.of(HAS_METHOD.formatted(learnersClass, method)), List.of());
        var typed = Stream.concat(blocks.stream().flatMap(block -> block.exchanges().stream()), Stream.of(methods)).toList();

        var said = inLearnersShell(Files.writeString(folder.resolve("typed.jsh"), Shell.typed(typed)));

        var answers = Shell.answersIn(said, typed).iterator();
        assertThat(blocks).isNotEmpty();
        blocks.forEach(block -> block.exchanges().forEach(exchange -> compare(block, exchange, answers.next())));
        assertThat(answers.next()).singleElement().asString().endsWith("==> true");
        return said;
    }

    /** Processing is at least once, so a topic may have a record more often than the page shows, but no other record. */
    private static void compare(Block block, Block.Exchange exchange, List<String> came) {
        var difference = "%s is stale; edit this block by hand%n%s"
            .formatted(block.where(exchange.line()), Answer.difference(exchange.answer(), came));
        if (exchange.typed().get(0).startsWith("consume(")) {
            var printed = withoutOffsets(exchange.answer());
            assertThat(withoutOffsets(came)).as("%s", difference).containsSubsequence(printed).isSubsetOf(printed);
        } else {
            assertThat(block.agrees(exchange.answer(), came)).as("%s", difference).isTrue();
        }
    }

    private static List<String> withoutOffsets(List<String> records) {
        return Answer.tidy(records).stream().map(line -> line.replaceFirst("offset \\d+", "")).toList();
    }

    private String inLearnersShell(Path script) throws IOException, InterruptedException {
        try (var shell = sandbox.startLab(List.of("jshell", "38", "--brokers", "3", "--script", script.toString()))) {
            shell.awaitEnd();
            return shell.text();
        }
    }
}
