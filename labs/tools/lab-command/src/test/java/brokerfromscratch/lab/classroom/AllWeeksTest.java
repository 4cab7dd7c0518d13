package brokerfromscratch.lab.classroom;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("If the files of all weeks stay in one folder, grading lab 02")
class AllWeeksTest {
    private static final String NOTE = Grade.MADE_FOR + "01.";

    private final List<Grade> grades = new ArrayList<>();

    @TempDir
    private Path out;

    @Test
    @DisplayName("says nothing about a student whose right file lies beside earlier and later ones")
    void rightFile() throws IOException {
        handIn("Student A", "01", "01", "02", "03");
        handIn("Student B", "01", "02", "03");

        assertThat(summary()).doesNotContain("Student A");
        assertThat(totals("Student A")).containsOnly("");
    }

    @Test
    @DisplayName("names a student who has only an earlier file, but not their former partner")
    void onlyEarlier() throws IOException {
        handIn("Student A & Student B", "01");
        handIn("Student A", "02");
        handIn("Student C", "01");

        assertThat(summary()).contains("other lab  Student B, 02-segments: " + NOTE, "other lab  Student C, 02-segments: " + NOTE)
            .doesNotContain("other lab  Student A", "same name");
        assertThat(totals("Student A")).noneMatch(notes -> notes.contains(NOTE));
        assertThat(totals("Student B")).singleElement().asString().contains(NOTE);
    }

    @Test
    @DisplayName("names a student whose only other file can't be graded for this lab")
    void otherIsRejected() throws IOException {
        handIn("Student A", "01");
        var later = SampleClass.typed("Student A", 1).origin();
        grades.add(Grade.without(later, SampleClass.LAB, Grade.State.NOT_GRADED, SubmissionReader.OTHER_LAB + "03")
            .with(Filing.claimed("03")));

        assertThat(summary()).contains("other lab  Student A, 02-segments: " + NOTE);
        assertThat(totals("Student A")).anyMatch(notes -> notes.contains(NOTE));
    }

    @Test
    @DisplayName("takes two files for namesakes only if they were made for the same lab")
    void namesakes() throws IOException {
        handIn("Student A", "01", "01", "02", "02");
        handIn("Student B", "03", "03");
        handIn("Student C", "01", "03");

        assertThat(summary()).contains("2 files with the name Student A", "2 files with the name Student B")
            .doesNotContain("the name Student C");
    }

    private void handIn(String name, String... labs) {
        for (var lab : labs) {
            var grade = SampleClass.typed(name, grades.size()).withNotes(lab.equals("01") ? List.of(NOTE) : List.of());
            grades.add(grade.with(Filing.claimed(lab)));
        }
    }

    private Term term() throws IOException {
        return new GradeBook(out, lab -> List.of()).save(grades, false);
    }

    private String summary() throws IOException {
        var printed = new ArrayList<Terminal.Said>();
        new GradeSummary(term(), grades, Terminal.recording(printed)).tellResults();
        return String.join("\n", printed.stream().map(Terminal.Said::text).toList());
    }

    private List<String> totals(String person) throws IOException {
        var term = term();
        return term.rowsOf(person).stream().map(row -> term.notesInTotals(person, row)).toList();
    }
}
