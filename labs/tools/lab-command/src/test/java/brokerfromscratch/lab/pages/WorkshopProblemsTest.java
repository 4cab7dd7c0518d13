package brokerfromscratch.lab.pages;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import brokerfromscratch.lab.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A problem in a workshop")
class WorkshopProblemsTest {
    @Test
    @DisplayName("stops only its own deck, and is a warning if that deck was built")
    void ownDeck(@TempDir Path decks) throws IOException {
        var printed = new ByteArrayOutputStream();
        var terminal = Terminal.into(new PrintStream(printed, true, UTF_8));
        Files.writeString(decks.resolve("faulty.problems.txt"), "there is no `02 kill`\n");
        Files.writeString(decks.resolve("old.problems.txt"), "a slide is skipped\n");
        Files.createFile(decks.resolve("old.html"));

        ReadCommand.reportProblems(decks, "02-segments.html", terminal);
        ReadCommand.reportProblems(decks, "old.html", terminal);

        assertThat(printed.toString(UTF_8).lines()).containsExactly("Warning: a slide is skipped");
        assertThatThrownBy(() -> ReadCommand.reportProblems(decks, "faulty.html", terminal)).hasMessageContaining("`02 kill`");
    }
}
