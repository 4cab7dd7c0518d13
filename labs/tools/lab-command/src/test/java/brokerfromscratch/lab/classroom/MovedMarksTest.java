package brokerfromscratch.lab.classroom;

import static brokerfromscratch.lab.classroom.SampleClass.typed;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

@DisplayName("A mark that release 22 stored")
class MovedMarksTest {
    @TempDir
    private Path folder;
    private SmallClass small;

    /** An empty file needs no process for its checks. */
    @BeforeEach
    void handIn() throws IOException {
        small = SmallClass.in(folder);
        small.write("late/empty.zip", "");
    }

    @Test
    @DisplayName("is named by the next run, and by no later one, if it now counts for somebody else")
    void slash() throws Exception {
        store(SampleClass.of(typed("Kim s/o One", 1), typed("Student A / Student B", 2)));

        assertThat(movedByNextRun()).containsExactly("02-segments, 1.zip (1 of 9): from Kim s & o One to Kim s/o One");
        assertThat(folder.resolve("grades/totals.csv")).content(UTF_8).contains("\"Kim s/o One\",\"\",1,");
        assertThat(movedByNextRun()).isEmpty();
    }

    @Test
    @DisplayName("is named if its name now fits two people in the roster")
    void letters() throws Exception {
        store(SampleClass.of(typed("Bjorn A", 1)).withRoster(folder, "Bj\u00f8rn A", "Bj\u00f6rn A"));

        assertThat(movedByNextRun()).containsExactly("02-segments, 1.zip (1 of 9): from Bj\u00f6rn A to Bjorn A");
    }

    private void store(SampleClass sample) throws IOException {
        var book = new GradeBook(folder.resolve("grades"), lab -> List.of());
        book.use(sample.roster());
        book.save(sample.grades(), false);
        small.write("grades/book/written.json", "{\"schema\": 1, \"files\": {}}");
    }

    private List<String> movedByNextRun() throws Exception {
        var printed = new ArrayList<Terminal.Said>();
        CommandLine.populateCommand(new GradeCommand(), folder.resolve("late").toString(), "--out",
            folder.resolve("grades").toString()).grade(small.repository(), Terminal.recording(printed), null);
        return printed.stream().map(Terminal.Said::text).filter(line -> line.startsWith("  moved "))
            .map(line -> line.replaceFirst(" +moved +", "")).distinct().toList();
    }
}
