package brokerfromscratch.lab.classroom.deciding;

import static brokerfromscratch.lab.classroom.showing.SampleClass.withSameCode;
import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.classroom.running.Grade;
import brokerfromscratch.lab.classroom.showing.SampleClass;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The hand-in file of a pair")
class PairTest {
    private static final String MOODLE = "Student A_1_assignsubmission_file";
    private static final String CANVAS = "astudent_11_901_x.zip";

    @TempDir
    private Path folder;

    @Test
    @DisplayName("counts for both, however it arrives, with a roster or without")
    void both() throws IOException {
        for (var file : List.of(MOODLE, CANVAS, "hand-in.zip")) {
            var sent = sent(file, "Student B & Student A", 3);
            assertThat(SampleClass.of(sent).totals()).as(file).containsExactly("Student A 3", "Student B 3");
            assertThat(inClass(sent).totals()).as(file).containsExactly("Student A 3", "Student B 3", "Student C 0");
            assertThat(inClass(sent).notes("Student B")).contains("the names Student B & Student A");
        }
    }

    @Test
    @DisplayName("can have the names as people type them")
    void spellings() throws IOException {
        for (var names : List.of("student a AND student b", "Student A, Student B", "A, Student; B, Student", "A+B")) {
            assertThat(inClass(sent(CANVAS, names, 3)).totals()).as(names)
                .containsExactly("Student A 3", "Student B 3", "Student C 0");
        }
        assertThat(SampleClass.of(sent(MOODLE, "A, Student", 3)).totals()).containsExactly("Student A 3");
    }

    @Test
    @DisplayName("counts once if both upload it, and is no copy")
    void twice() {
        var sent = SampleClass.of(sent(CANVAS, "Student A & Student B", 3),
            sent("bstudent_12_902_x.zip", "Student B & Student A", 4));
        assertThat(sent.totals()).containsExactly("Student A 4", "Student B 4");
        assertThat(sent.notes("Student A")).doesNotContain("same code");
    }

    @Test
    @DisplayName("counts for both even if each had sent a part alone, and that code is no copy")
    void afterParts() {
        var sent = SampleClass.of(sent("a.zip", "A", 1), sent("b.zip", "B", 2), sent("both.zip", "A & B", 7));
        assertThat(sent.totals()).containsExactly("A 7", "B 7");
        assertThat(sent.summary()).doesNotContain("copies");
    }

    @Test
    @DisplayName("takes no points from somebody who has handed in alone, and hides no copy of their code")
    void disagree() throws IOException {
        var sent = inClass(sent(MOODLE, "Student A & Student B", 3), sent("Student B_2_assignsubmission_file", "Student B", 4));
        assertThat(sent.totals()).contains("Student A 3", "Student B 4");
        assertThat(sent.notes("Student A")).contains("same code as Student B");
    }

    @Test
    @DisplayName("gets a note if a name is unclear, and names its sender")
    void unclear() throws IOException {
        var sent = inClass(sent("hand-in.zip", "Student A & Student & Guest", 3));
        assertThat(sent.totals()).containsExactly("Guest 3", "Student A 3", "Student B 0", "Student C 0");
        assertThat(sent.notes("Student A")).contains("Student fits several people", "Guest isn't in the roster");
        assertThat(inClass(sent(MOODLE, "Student B & Student C", 3)).notes("Student A")).contains("Sent by Student A");
    }

    @Test
    @DisplayName("shows no names under anonymous grading")
    void anonymous() throws IOException {
        assertThat(inClass(sent("Participant_1_assignsubmission_file", "Student A & Student B", 3)).notes("Participant_1"))
            .contains("file is from a pair").doesNotContain("Student");
    }

    private SampleClass inClass(Grade... grades) throws IOException {
        return SampleClass.of(grades).withRoster(folder, "Student A", "Student B", "Student C");
    }

    private static Grade sent(String file, String names, int points) {
        return withSameCode(SampleClass.sent(file, names, SampleClass.LAB, points));
    }
}
