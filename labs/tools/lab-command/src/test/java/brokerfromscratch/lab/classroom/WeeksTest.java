package brokerfromscratch.lab.classroom;

import static brokerfromscratch.lab.tasks.TaskResult.State.FILLED_IN_BY_US;
import static brokerfromscratch.lab.tasks.TaskResult.State.OPEN;
import static brokerfromscratch.lab.tasks.TaskResult.State.SOLVED;
import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.tasks.TaskResult;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Has the cases that {@link RandomTermsTest} doesn't play, because only the instructor can know their true marks. */
@DisplayName("Over the weeks")
@Tag("long")
class WeeksTest {
    private Instructor instructor;
    private int files;

    @BeforeEach
    void begin(@TempDir Path folder) {
        instructor = new Instructor(folder);
    }

    @Test
    @DisplayName("a lab takes other teams only if it's graded again with them, and each change is printed")
    void teams() throws Exception {
        handIn("one", "Red", 31, SOLVED);
        handIn("one", "Blue", 31, OPEN);
        handIn("two", "Red", 32, SOLVED);
        instructor.grade("one", instructor.roster("Name,Team\nAda,Red\nBo,Blue"));
        var swapped = instructor.roster("Name,Team\nAda,Blue\nBo,Red\nCy,Red");
        assertThat(instructor.grade("two", swapped) + instructor.grade("one")).doesNotContain("changed");
        assertThat(instructor.marks(31)).containsExactly("Ada 1", "Bo 0", "Cy");

        assertThat(instructor.grade("one", swapped)).contains("Ada, 31-own-topics: from 1 of 2 to 0 of 2",
            "Bo, 31-own-topics: from 0 of 2 to 1 of 2", "Cy, 31-own-topics: from missing to 1 of 2");
    }

    @Test
    @DisplayName("an earlier lab's roster doesn't come back for the next lab")
    void oldRoster() throws Exception {
        handIn("one", "Red", 31, SOLVED);
        handIn("two", "Red", 32, SOLVED);
        handIn("three", "Red", 33, SOLVED);
        instructor.grade("one", instructor.roster("Name,Team\nAda,Red\nBo,Blue"));
        instructor.grade("two", instructor.roster("Name,Team\nAda,Blue\nBo,Red"));

        instructor.grade("one", instructor.roster("Name,Team\nAda,Red\nBo,Blue"), "--lab", "31");
        instructor.grade("three");

        assertThat(instructor.marks(33)).as("Red's file counts for Bo").containsExactly("Ada", "Bo 0");
    }

    @Test
    @DisplayName("a namesake who joins later costs nobody an earlier mark, while a corrected name brings one, which is printed")
    void newcomers() throws Exception {
        handIn("one", "Nora Quist", 31, SOLVED);
        handIn("one", "Bo Lind", 31, SOLVED);
        handIn("two", "n2@example.org", 32, OPEN);
        instructor.grade("one", instructor.roster("Name,Email\nNora Quist,n1@example.org\nBo Lynd,bo@example.org"));

        assertThat(instructor.grade("two", instructor.roster(
            "Name,Email\nNora Quist,n1@example.org\nNora Quist,n2@example.org\nBo Lind,bo@example.org")))
            .contains("Bo Lynd is now Bo Lind", "Bo Lind, 31-own-topics: from missing to 1 of 2");
        assertThat(instructor.marks(31))
            .containsExactly("Bo Lind 1", "Nora Quist (n1@example.org) 1", "Nora Quist (n2@example.org)");
    }

    @Test
    @DisplayName("files with addresses replace those whose names were unclear")
    void remedy() throws Exception {
        var roster = instructor.roster(
            "Name,Email\nS\u00f8ren,a@example.org\nSoren,b@example.org\nKim,c@example.org\nKim,d@example.org");
        handIn("in", "Soren", 31, SOLVED);
        handIn("in", "Kim", 31, SOLVED);
        assertThat(instructor.grade("in", roster)).contains("may be from S\u00f8ren", "Kim fits several people");

        for (var address : List.of("a", "b", "c", "d")) {
            handIn("in", address + "@example.org", 31, address.equals("a") ? SOLVED : OPEN);
        }

        assertThat(instructor.grade("in")).doesNotContain("same name");
        assertThat(instructor.marks(31))
            .containsExactlyInAnyOrder("S\u00f8ren 1", "Soren 0", "Kim (c@example.org) 0", "Kim (d@example.org) 0");
    }

    @Test
    @DisplayName("somebody who is ahead gets a mark, and is reported if the name is also in this week's files")
    void ahead() throws Exception {
        handIn("in", "Ada", 32, SOLVED);
        handIn("in", "Nora", 31, OPEN);
        handIn("in", "Nora", 32, SOLVED);
        handIn("in", "Bo", 31, OPEN);
        handIn("in", "Cy", 31, OPEN);

        assertThat(instructor.grade("in", "--lab=31")).contains("Nora is also the name in a file for another lab",
            "Ada, 31-own-topics: The hand-in file was made for lab 32.");
        assertThat(instructor.marks(31)).containsExactly("Ada 1", "Bo 0", "Cy 0", "Nora 0");
    }

    @Test
    @DisplayName("a partner whom a file had forgotten gets its points, but one who had worked alone doesn't")
    void sameWeek() throws Exception {
        handIn("in", "Ada", 31, SOLVED);
        handIn("in", "Ada & Bo", 31, SOLVED);
        handIn("in", "Cy", 31, SOLVED);
        handIn("in", "Di", 31, FILLED_IN_BY_US);
        handIn("in", "Cy & Di", 31, SOLVED);

        assertThat(instructor.grade("in")).contains("Di, 31-own-topics: no points for Settings.self, which Cy had");
        assertThat(instructor.marks(31)).containsExactly("Ada 1", "Bo 1", "Cy 1", "Di 0");
    }

    @Test
    @DisplayName("credited homework stays when the lab is graded again, and a worksheet with the old marks is withdrawn")
    void homework() throws Exception {
        var sheet = "Identifier,Full name,Email address,Grade,Maximum grade,Last modified (grade)\n"
            + "Participant %d,Ada,a@example.org,,10,-";
        handIn("in/Ada_1_assignsubmission_file", "Ada", 31, OPEN);
        instructor.grade("in", "--lab=31", instructor.roster(sheet.formatted(1)));
        handIn("in/Ada_2_assignsubmission_file", "Ada", 32, SOLVED);
        assertThat(instructor.grade("in", "--lab=32", instructor.roster(sheet.formatted(2))))
            .contains("--lab 31 --tasks --homework");
        assertThat(instructor.out().resolve("moodle-worksheet-31-own-topics.csv")).exists();

        instructor.grade("in", "--lab=31", "--homework");
        instructor.grade("in", "--lab=31");

        assertThat(instructor.marks(31)).containsExactly("Ada 1");
        assertThat(instructor.out().resolve("moodle-worksheet-31-own-topics.csv")).doesNotExist();
    }

    /** @param first the state of lab 31's first task. The others are open */
    private void handIn(String folder, String name, int lab, TaskResult.State first) throws IOException {
        var states = Instructor.TASKS.stream().filter(task -> Integer.parseInt(task.lab()) <= lab)
            .map(task -> task == Instructor.TASKS.get(0) ? first : OPEN).toList();
        instructor.collect("%s/%d.zip".formatted(folder, ++files), name, files, states);
    }
}
