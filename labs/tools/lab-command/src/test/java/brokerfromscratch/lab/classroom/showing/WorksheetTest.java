package brokerfromscratch.lab.classroom.showing;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.classroom.running.Grade;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("Moodle's grading worksheet")
class WorksheetTest {
    private static final String LAB = "02-segments";
    private static final String NEXT = "07-groups";
    private static final String DATE = "\"Monday, 4 January 2027, 10:15 AM\"";
    private static final String ENGLISH = "Identifier,Status,%s,Grade,Maximum grade,Marking workflow state,Grade can be changed,"
        + "Last modified (submission),Last modified (grade)\n";
    private static final String FINNISH = "Tunniste,Tila,%s,Arviointi,Enintaan,Vaihe,Voi muuttaa,Palautettu,Arvioitu\n";
    private static final String ROW = "Participant %d,Submitted -  - ,%s,,90.00,Not marked,Yes,%s,-\n";

    @TempDir
    private Path out;
    private SampleTerm term;

    @BeforeEach
    void begin() {
        term = new SampleTerm(out);
    }

    @Test
    @DisplayName("gets a zero as a number that Moodle 5.3 doesn't skip, and that is the same mark in the next export")
    void zero() throws IOException {
        var sheet = ENGLISH.formatted("Marker") + ROW.formatted(17, "", DATE);
        term.roster(sheet).run(sent("Participant_17", LAB, 0));
        assertThat(uploaded(LAB)).containsExactly("Participant 17 0.000001");

        assertThat(term.roster(sheet.replace(",90.00", "0.00,90.00")).run(sent("Participant_17", LAB, 0)))
            .contains("no blank cell").doesNotContain("differs");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"true | Marker | Tina Tutor", "true | Marker 1,Marker 2 | 7.00,",
        "true | Team | Red", "false | Arvioija | Tina Tutor", "false | Arvioija 1,Arvioija 2 | 7.00,8.00"})
    @DisplayName("may have columns for markers, in any language, or one that the instructor has added")
    void markers(boolean isEnglish, String titles, String cells) throws IOException {
        term.roster((isEnglish ? ENGLISH : FINNISH).formatted(titles) + ROW.formatted(17, cells, DATE)
            + ROW.formatted(18, cells, DATE)).run(sent("Participant_17", LAB, 3), sent("Participant_18", LAB, 6));

        assertThat(uploaded(LAB)).containsExactly("Participant 17 30.00", "Participant 18 60.00");
    }

    @Test
    @DisplayName("may have both a group and a marker")
    void groupAndMarker() throws IOException {
        term.roster(FINNISH.formatted("Ryhma,Arvioija") + ROW.formatted(17, "Red,Tina Tutor", DATE)
            + ROW.formatted(18, "Red,Tom Tutor", DATE)).run(sent("Red_2", LAB, 3));

        assertThat(uploaded(LAB)).containsExactly("Participant 17 30.00", "Participant 18 30.00");
    }

    @Test
    @DisplayName("of a group assignment is refused for another lab, also at the second attempt, until the right one comes")
    void otherWeek() throws IOException {
        term.roster(ofGroup(11, DATE)).run(sent("Red_2", LAB, 3));
        for (int attempt = 0; attempt < 2; attempt++) {
            assertThat(term.roster(ofGroup(11, DATE)).run(sent("Red_2", NEXT, 6))).contains("was used for " + LAB);
            assertThat(out.resolve("moodle-worksheet-" + NEXT + ".csv")).doesNotExist();
        }

        term.roster(ofGroup(21, DATE)).run(sent("Red_2", NEXT, 6));

        assertThat(uploaded(NEXT)).containsExactly("Participant 21 60.00");
    }

    @Test
    @DisplayName("of a group assignment is refused if it shows no submission of the groups")
    void nextWeek() throws IOException {
        assertThat(term.roster(ofGroup(21, "-")).run(sent("Red_2", LAB, 3))).contains("not written", "lacks most");
    }

    @Test
    @DisplayName("of a group assignment replaces a lab's earlier one only if the instructor says so")
    void replaced() throws IOException {
        term.roster(ofGroup(21, DATE)).run(sent("Red_2", LAB, 3));
        assertThat(term.roster(ofGroup(11, DATE)).run(sent("Red_2", LAB, 3))).contains("not written", "add --new-teams");

        term.roster(ofGroup(11, DATE)).newTeams().run(sent("Red_2", LAB, 3));
        term.roster(ofGroup(21, DATE)).run(sent("Red_2", NEXT, 6));

        assertThat(uploaded(LAB)).containsExactly("Participant 11 30.00");
        assertThat(uploaded(NEXT)).containsExactly("Participant 21 60.00");
    }

    @Test
    @DisplayName("stays a lab's own after early files from another assignment, whose worksheet is still refused")
    void earlyFiles() throws IOException {
        var first = ENGLISH.formatted("Marker") + ROW.formatted(11, "", DATE) + ROW.formatted(12, "", DATE);
        var second = ENGLISH.formatted("Marker") + ROW.formatted(21, "", DATE);
        term.roster(first).run(sent("Participant_11", LAB, 3));
        term.roster(second).run(sent("Participant_21", NEXT, 6));

        assertThat(term.roster(first).run(sent("Participant_11", NEXT, 1), sent("Participant_12", NEXT, 2)))
            .contains("was used for " + LAB);
        term.roster(second).run(sent("Participant_21", NEXT, 6));

        assertThat(uploaded(NEXT)).containsExactly("Participant 21 60.00");
    }

    private static String ofGroup(int participant, String submitted) {
        return ENGLISH.formatted("Group") + ROW.formatted(participant, "Red", submitted);
    }

    private static Grade sent(String label, String lab, int points) {
        return SampleClass.sent(label + "_assignsubmission_file", "", lab, points);
    }

    /** Returns each participant with their grade. */
    private List<String> uploaded(String lab) throws IOException {
        return term.lines("moodle-worksheet-" + lab + ".csv").stream().skip(1).map(line -> line.split(","))
            .map(cells -> cells[0] + " " + cells[1]).toList();
    }
}
