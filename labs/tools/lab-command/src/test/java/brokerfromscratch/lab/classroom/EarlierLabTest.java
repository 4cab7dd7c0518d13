package brokerfromscratch.lab.classroom;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.course.Course;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A hand-in file that is graded for lab 02")
class EarlierLabTest {
    private static final String NOTE = "The hand-in file was made for lab 01.";

    private final List<Terminal.Said> printed = new ArrayList<>();

    @TempDir
    private Path folder;

    @Test
    @DisplayName("gets a note in its row, in the totals and in the terminal if it was made for an earlier lab")
    void earlier() throws Exception {
        var term = graded("\"01\"");

        assertThat(term.rows()).singleElement().satisfies(row -> {
            assertThat(row.notes()).isEqualTo(NOTE);
            assertThat(term.notesInTotals("Student A", row)).isEqualTo(NOTE);
        });
        assertThat(printed).extracting(Terminal.Said::text).contains("  other lab  Student A, 02-segments: " + NOTE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"02\"", "\"07\"", "\"\"", "null", "\"0<b>\""})
    @DisplayName("gets no note if it was made for this lab or a later one, or names none")
    void others(String lab) throws Exception {
        assertThat(graded(lab).rows()).extracting(Term.Row::notes).containsExactly("");
        assertThat(printed).noneMatch(line -> line.text().contains("made for"));
    }

    @Test
    @DisplayName("is known to be made for a later lab, although no note says so")
    void later() throws Exception {
        var row = graded("\"07\"").rows().get(0);

        assertThat(row.grade().madeFor()).isEqualTo("07");
    }

    /** The file has no sources, so no checks run. */
    private Term graded(String labInFile) throws IOException, InterruptedException {
        var small = SmallClass.in(folder);
        small.write("sent/a/" + CoverSheet.FILE, "{\"name\": \"Student A\", \"edition\": 1, \"lab\": " + labInFile + "}");
        var inbox = Inbox.of(folder.resolve("sent"), small.repository());
        var sent = inbox.read(inbox.sent(List.of()), Course.of(small.repository()), small.lab(), folder.resolve("work"));
        var terminal = Terminal.recording(printed);
        var grading = new Grading(sent, "sent", terminal);
        var grades = grading.run(Map.of(), 1);
        var term = new GradeBook(folder, lab -> List.of()).save(grades, false);
        new GradeSummary(term, grades, terminal).tellResults();
        return term;
    }
}
