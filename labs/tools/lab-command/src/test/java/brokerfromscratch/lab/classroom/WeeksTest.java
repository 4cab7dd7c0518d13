package brokerfromscratch.lab.classroom;

import static brokerfromscratch.lab.tasks.TaskResult.State.OPEN;
import static brokerfromscratch.lab.tasks.TaskResult.State.SOLVED;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import brokerfromscratch.lab.OperatingSystem;
import brokerfromscratch.lab.classroom.common.TextFiles;
import brokerfromscratch.lab.tasks.TaskResult;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Has the options and messages that {@link RandomTermsTest} doesn't look at. */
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
    @DisplayName("a lab takes other teams only if the instructor asks, and each change is printed")
    void teams() throws Exception {
        handIn("one", "Red", 31, SOLVED);
        handIn("one", "Blue", 31, OPEN);
        handIn("two", "Red", 32, SOLVED);
        instructor.grade("one", instructor.roster("Name,Team\nAda,Red\nBo,Blue"));
        var swapped = instructor.roster("Name,Team\nAda,Blue\nBo,Red\nCy,Red");
        assertThat(instructor.grade("two", swapped) + instructor.grade("one", swapped)).doesNotContain("changed")
            .contains("31-own-topics keeps its teams");
        assertThat(instructor.marks(31)).containsExactly("Ada 1", "Bo 0", "Cy");

        assertThat(instructor.grade("one", swapped, "--new-teams")).contains("Ada, 31-own-topics: from 1 of 2 to 0 of 2",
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

        instructor.grade("one", instructor.roster("Name,Team\nAda,Red\nBo,Blue"), "--lab", "31", "--new-teams");
        instructor.grade("three");

        assertThat(instructor.marks(33)).as("Red's file counts for Bo").containsExactly("Ada", "Bo 0");
    }

    @Test
    @DisplayName("a file of another lab doesn't count, and is listed with what would credit it until it counts in its own")
    void otherLabs() throws Exception {
        handIn("in", "Ada", 32, SOLVED);
        handIn("in", "Bo", 31, OPEN);
        assertThat(instructor.grade("in", "--lab=31")).contains("1.zip (Ada) doesn't count in lab 31", "add --homework");
        assertThat(instructor.marks(31)).containsExactly("Bo 0");
        assertThat(instructor.grade("in", "--lab=32")).contains("1 that count in lab 31").doesNotContain("2.zip");
    }

    @ParameterizedTest
    @CsvSource({"one, --no-homework, one/2.zip", "one, --homework, one/2.zip", "one/Dee_7_assignsubmission_file, --tasks, one"})
    @DisplayName("a file that came early is named when its lab is graded, with the command that credits it")
    void early(String place, String option, String source) throws Exception {
        handIn("one", "Ada", 31, SOLVED);
        handIn(place, "Dee", 32, SOLVED);
        handIn("two", "Ada", 32, SOLVED);
        instructor.grade("one", "--lab=31", option, instructor.roster("Name\nAda\nBo\nDee"));

        assertThat(instructor.grade("two", "--lab=32")).contains("(Dee) came with another lab's",
            "missing    32-own-records: Bo\n",
            OperatingSystem.quotedForShell(instructor.folder().resolve(source).toString()) + " --lab 32 --out");
        assertThat(instructor.table("totals.csv").getLast()).containsEntry("not graded", "32-own-records");
        assertThat(instructor.out().resolve("feedback/feedback-Dee.html")).content(UTF_8).contains("isn't graded in this one");

        assertThat(instructor.grade(source, "--lab=32")).doesNotContain("waiting");
        assertThat(instructor.marks(32)).containsExactly("Ada 0", "Bo", "Dee 0");
    }

    @Test
    @DisplayName("an early file that was refused alone is remembered, too, and waits again if its run is taken back")
    void earlyAndAlone() throws Exception {
        handIn("one", "Dee", 32, SOLVED);
        handIn("two", "Ada", 32, SOLVED);
        assertThatThrownBy(() -> instructor.grade("one", "--lab=31")).hasMessageContaining("no file in");
        instructor.grade("one", "--lab=32");
        instructor.grade("one", "--lab=32", "--undo");

        assertThat(instructor.grade("two", "--lab=32")).contains("1.zip (Dee) came with another lab's files");
    }

    @Test
    @DisplayName("clones that were graded for the wrong lab leave no trace after --undo, even after other runs")
    void undo() throws Exception {
        handIn("one", "Ada", 31, OPEN);
        cloneOf("two/Ada", SOLVED);
        cloneOf("two/Bo", SOLVED);
        instructor.grade("one", "--lab=31");
        instructor.grade("two", "--lab=32");
        var clean = List.of(instructor.table("totals.csv"), instructor.table("grades.csv"), instructor.table("tasks.csv"));
        instructor.grade("two", "--lab=31");
        instructor.grade("two", "--lab=33");
        instructor.grade("one", "--lab=31");
        assertThat(instructor.grade("two", "--lab=31", "--undo")).contains("Ada, 31-own-topics: from 1 of 2 to 0 of 2");
        instructor.grade("two", "--lab=33", "--undo");
        assertThat(List.of(instructor.table("totals.csv"), instructor.table("grades.csv"), instructor.table("tasks.csv")))
            .isEqualTo(clean);
        assertThatThrownBy(() -> instructor.grade("two", "--lab=31", "--undo")).hasMessageContaining("has no run");
    }

    @Test
    @DisplayName("a lab that was graded before an earlier one gives up that lab's tasks with --tasks")
    void overlap() throws Exception {
        handIn("in", "Ada", 32, SOLVED);
        handIn("in", "Ada", 31, SOLVED);
        instructor.grade("in", "--lab=32");
        assertThat(instructor.grade("in", "--lab=31")).contains("grade it again with --tasks");
        assertThat(instructor.grade("in", "--lab=32", "--tasks")).contains("Ada, 32-own-records: from 1 of 5 to 0 of 3");
    }

    @Test
    @DisplayName("credited homework stays until it's taken back, and a worksheet with the old marks is withdrawn")
    void homework() throws Exception {
        var sheet = "Identifier,Full name,Email address,Grade,Maximum grade,Last modified (grade)\n"
            + "Participant %d,Ada,a@example.org,,10,-";
        handIn("in/Ada_1_assignsubmission_file", "Ada", 31, OPEN);
        instructor.grade("in", "--lab=31", instructor.roster(sheet.formatted(1)));
        handIn("in/Ada_2_assignsubmission_file", "Ada", 32, SOLVED);
        assertThat(instructor.grade("in", "--lab=32", instructor.roster(sheet.formatted(2))))
            .contains("--lab 31 --homework");
        assertThat(instructor.out().resolve("moodle-worksheet-31-own-topics.csv")).exists();

        instructor.grade("in", "--lab=31", "--homework");
        instructor.grade("in", "--lab=31");

        assertThat(instructor.marks(31)).containsExactly("Ada 1");
        assertThat(instructor.out().resolve("moodle-worksheet-31-own-topics.csv")).doesNotExist();
        instructor.grade("in", "--lab=31", "--no-homework");
        assertThat(instructor.marks(31)).containsExactly("Ada 0");
    }

    /** Unpacks a hand-in file without its cover sheet, so it names no lab. */
    private void cloneOf(String folder, TaskResult.State first) throws IOException {
        handIn("packed", "", 32, first);
        try (var zip = FileSystems.newFileSystem(instructor.folder().resolve("packed/" + files + ".zip"));
                var all = Files.walk(zip.getPath("labs"))) {
            for (var file : all.filter(Files::isRegularFile).toList()) {
                TextFiles.write(instructor.folder().resolve(folder).resolve(file.toString()), Files.readAllBytes(file));
            }
        }
    }

    /** @param first the state of lab 31's first task. The others are open */
    private void handIn(String folder, String name, int lab, TaskResult.State first) throws IOException {
        var states = Instructor.TASKS.stream().filter(task -> Integer.parseInt(task.lab()) <= lab)
            .map(task -> task == Instructor.TASKS.get(0) ? first : OPEN).toList();
        instructor.collect("%s/%d.zip".formatted(folder, ++files), name, files, states);
    }
}
