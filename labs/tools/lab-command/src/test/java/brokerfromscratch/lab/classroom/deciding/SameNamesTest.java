package brokerfromscratch.lab.classroom.deciding;

import static brokerfromscratch.lab.classroom.showing.SampleClass.typed;
import static brokerfromscratch.lab.classroom.showing.SampleClass.uploaded;
import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.classroom.showing.SampleClass;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A name that two people have")
class SameNamesTest {
    private static final String[] ROSTER = {"Student A,a1@example.org", "Student A,a2@example.org", "Student B"};
    private static final String REASON = "Student A fits several people in the roster";
    private static final String REMEDY = "--name EMAIL";

    @TempDir
    private Path folder;

    @Test
    @DisplayName("is given as the reason, with the remedy, and isn't called unknown")
    void withRoster() throws IOException {
        var sent = SampleClass.of(typed("Student A", 1), typed("Student A", 2), typed("Guest", 3)).withRoster(folder, ROSTER);

        assertThat(sent.summary()).contains("1.zip: " + REASON, "2.zip: " + REASON, REMEDY)
            .containsOnlyOnce("isn't in the roster");
    }

    @Test
    @DisplayName("is also reported if it's a partner's")
    void inPair() throws IOException {
        var sent = SampleClass.of(uploaded("Student B", "Student A & Student B", 1)).withRoster(folder, ROSTER);

        assertThat(sent.summary()).contains(REASON, REMEDY).doesNotContain("isn't in the roster");
    }

    @Test
    @DisplayName("needs an alias if it comes from Moodle, where the name in the file doesn't decide")
    void fromMoodle() throws IOException {
        var sent = SampleClass.of(uploaded("Student A", "", 1), uploaded("Student A", "", 2)).withRoster(folder, ROSTER);

        assertThat(sent.summary()).contains("enter Student A_1 as", "enter Student A_2 as")
            .doesNotContain("isn't in the roster", REMEDY);
    }

    @Test
    @DisplayName("counts for nobody, until both have handed in with their addresses")
    void remedied() throws IOException {
        var sent = SampleClass.of(typed("Student A", 9), typed("a1@example.org", 2), typed("a2@example.org", 3));
        assertThat(sent.withRoster(folder, ROSTER).totals())
            .containsExactly("Student A (a1@example.org) 2", "Student A (a2@example.org) 3", "Student B 0");
    }

    @Test
    @DisplayName("counts as one person's without a roster, and the terminal says so")
    void withoutRoster() {
        assertThat(SampleClass.of(typed("Student A", 1), typed("student a", 2)).summary())
            .contains("2 files with the name Student A count as one person's", REMEDY);
    }

    @Test
    @DisplayName("can be replaced by addresses with a plus sign, which otherwise joins a pair")
    void plusInAddress() {
        var sent = SampleClass.of(typed("a+1@example.org", 1), typed("a+2@example.org & B", 2),
            typed("c@example.org+d@example.org", 3));

        assertThat(sent.totals()).containsExactly("a+1@example.org 1", "a+2@example.org 2", "B 2", "c@example.org 3",
            "d@example.org 3");
    }

    @Test
    @DisplayName("isn't suspected if both of a pair hand in, or if somebody in the roster hands in twice")
    void ordinary() throws IOException {
        assertThat(SampleClass.of(typed("A & B", 1), typed("B & A", 2), typed("C", 3)).summary()).doesNotContain("same name");
        assertThat(SampleClass.of(typed("Student B", 1), typed("Student B", 2)).withRoster(folder, ROSTER).summary())
            .doesNotContain("same name");
    }
}
