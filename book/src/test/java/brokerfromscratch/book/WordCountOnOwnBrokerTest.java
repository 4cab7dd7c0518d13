package brokerfromscratch.book;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.pieces.Pieces;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The learner's two programs are the alternative answers, so neither is ours. */
@DisplayName("A learner's word count")
@Tag("long")
class WordCountOnOwnBrokerTest {
    private static final Path ROOT = Path.of(System.getProperty("book.root")).toAbsolutePath().normalize();
    /** Only the alternative has this method. */
    private static final Block.Exchange IS_LEARNERS = new Block.Exchange(0,
        List.of("WordCountTopology.class.getDeclaredMethod(\"pairs\", String.class).getName()"), List.of());

    @Test
    @DisplayName("runs on three nodes of their small broker and survives its leader, as chapter 12 shows")
    void onOwnBroker(@TempDir Path folder) throws IOException, InterruptedException {
        var blocks = Block.in(ROOT, Path.of("book/chapters/12-word-count.adoc")).stream().filter(block -> block.has("own"))
            .toList();
        var typed = Stream.concat(blocks.stream().flatMap(block -> block.exchanges().stream()), Stream.of(IS_LEARNERS)).toList();

        var said = inLearnersShell(Files.writeString(folder.resolve("typed.jsh"), Shell.typed(typed)));

        assertThat(said).contains("Yours in 12-word-count: WordCountTopology", "three nodes of your broker");
        var answers = Shell.answersIn(said, typed).iterator();
        assertThat(blocks).isNotEmpty();
        for (var block : blocks) {
            for (var exchange : block.exchanges()) {
                var came = answers.next();
                assertThat(block.agrees(exchange.answer(), came))
                    .as("%s%n%s", block.where(exchange.line()), Answer.difference(exchange.answer(), came)).isTrue();
            }
        }
        assertThat(answers.next()).singleElement().asString().endsWith("==> \"pairs\"");
    }

    private static String inLearnersShell(Path script) throws IOException, InterruptedException {
        var sandbox = SandboxRepository.plainCopyOf(ROOT, ROOT.resolve("book/target/own-word-count"));
        sandbox.setOwnBroker(Pieces.read(ROOT.resolve(PieceBlocks.MODULE)).withAlternatives().programAfter(38, 3));
        sandbox.setFile("labs/12-word-count/src/main/java/wordcount/WordCountTopology.java",
            "solutions/12-word-count/answers/alternatives/loops/WordCountTopology.java");
        try (var shell = sandbox.startLab(List.of("jshell", "38", "--brokers", "3", "--script", script.toString()))) {
            shell.awaitEnd();
            return shell.text();
        }
    }
}
