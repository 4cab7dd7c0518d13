package brokerfromscratch.lab.classroom;

import static brokerfromscratch.lab.classroom.SampleClass.typed;
import static brokerfromscratch.lab.classroom.SampleClass.uploaded;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A name that two people have")
class SameNamesTest {
    private static final String[] ROSTER = {"Student A,a1@example.org", "Student A,a2@example.org", "Student B"};
    private static final String REASON = "Student A fits several people in the roster";
    private static final String REMEDY = "hand-in 02 --name EMAIL";

    @TempDir
    private Path folder;

    @Test
    @DisplayName("is given as the reason, with the remedy, and isn't called unknown")
    void withRoster() throws IOException {
        var sent = SampleClass.of(typed("Student A", 1), typed("Student A", 2), typed("Guest", 3)).withRoster(folder, ROSTER);

        assertThat(sent.summary()).containsOnlyOnce(REASON).containsOnlyOnce(REMEDY).contains("not in the roster: Guest\n");
    }

    @Test
    @DisplayName("is also reported if it's a partner's")
    void inPair() throws IOException {
        var sent = SampleClass.of(uploaded("Student B", "Student A & Student B", 1)).withRoster(folder, ROSTER);

        assertThat(sent.summary()).contains(REASON, REMEDY).doesNotContain("not in the roster");
    }

    @Test
    @DisplayName("needs an alias if it comes from Moodle, where the name in the file doesn't decide")
    void fromMoodle() throws IOException {
        var sent = SampleClass.of(uploaded("Student A", "", 1), uploaded("Student A", "", 2)).withRoster(folder, ROSTER);

        assertThat(sent.summary()).contains("enter Student A_1 in", "enter Student A_2 in")
            .doesNotContain("not in the roster", REMEDY);
    }

    @Test
    @DisplayName("is reported in later runs, too, until both have handed in with their addresses")
    void remedied() throws IOException {
        var old = typed("Student A", 1);
        var first = typed("a1@example.org", 2);
        var second = typed("a2@example.org", 3);
        assertThat(SampleClass.of(old, first).withRoster(folder, ROSTER).summaryOfRun(List.of(first))).contains(REASON);

        var sent = SampleClass.of(old, first, second).withRoster(folder, ROSTER);

        assertThat(sent.totals()).contains("Student A (a1@example.org) 2", "Student A (a2@example.org) 3");
        assertThat(sent.summaryOfRun(List.of(second))).doesNotContain("Student A");
    }

    @Test
    @DisplayName("counts as one person's without a roster, and the terminal says so")
    void withoutRoster() {
        for (var other : List.of("student a", "Student A & Student B")) {
            assertThat(SampleClass.of(typed("Student A", 1), typed(other, 2)).summary())
                .contains("2 files with the name Student A count as one person's", REMEDY);
        }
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
