package brokerfromscratch.lab.learner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.WrongUse;
import brokerfromscratch.lab.course.LearnerCode;
import brokerfromscratch.lab.course.Milestones;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The way through the labs")
class WayTest {
    @TempDir
    private Path root;
    private SmallCourse course;

    @BeforeEach
    void open() throws IOException {
        course = new SmallCourse(root);
    }

    @Test
    @DisplayName("fits on one screen, with one next step and the other commands")
    void welcome() throws Exception {
        assertThat(course.firstScreen()).containsSubsequence("You build a broker", "the short route: 0 of 6 evenings done",
            "-> 02 segments", "the finale", "lab start 02, and open the labs folder in your IDE.", "lab --route", "lab --all",
            "lab demo", "lab import", "lab --help");
        assertThat(course.firstScreen().lines()).hasSizeLessThan(24).allMatch(line -> line.length() <= 80);

        course.progress().started("02");
        assertThat(course.firstScreen()).contains("-> 02 segments", "Next is step 1", "lab watch 02", "lab --help")
            .doesNotContain("lab import", "lab start 02");

        course.finish();
        assertThat(course.firstScreen()).contains("1 of 6 evenings done");

        course.progress().routeChosen("all");
        assertThat(course.firstScreen()).contains("-> One partition", "1 of 1 done").doesNotContain("finale");
        assertThat(course.firstScreen().lines()).hasSizeLessThan(24).allMatch(line -> line.length() <= 80);
    }

    @Test
    @DisplayName("start without a number opens the lab that the advice names, and says which folder the IDE needs")
    void firstLab() throws Exception {
        course.addLab("01", "records");

        assertThat(course.say(new StartCommand())).startsWith("Lab 02-segments").contains("open the labs folder");
    }

    @Test
    @DisplayName("shows each part, the place and the steps that are done")
    void list() throws Exception {
        course.progress().started("02");
        new Milestones(course.progress()).checked(course.lab().file(), Map.of(1, true));

        assertThat(course.overview()).contains("Production",
            "-> 02 segments           30 min   1 of 3 steps", "a file that only grows",
            "You are in lab 02-segments. Next is step 2: Read.", "lab hint 02 2");
    }

    @Test
    @DisplayName("does not call a chapter planned that is complete without a lab")
    void chapterOnly() throws Exception {
        course.write("labs/19-high-availability/src/test/java/workbook/availability/ItBreaks.java", "");

        assertThat(course.overview()).containsOnlyOnce("19 high-availability")
            .contains("19 high-availability a chapter without a lab", "lab book 19");
        assertThatThrownBy(() -> course.say(new StartCommand(), "19")).hasMessageContaining("lab break 19")
            .hasMessageNotContaining("planned");
    }

    @Test
    @DisplayName("leads from the last core step to the moment, and from the moment to the end")
    void next() throws Exception {
        course.progress().started("02");
        new Milestones(course.progress()).checked(course.lab().file(), Map.of(1, true, 2, true));
        assertThat(course.overview()).contains("Now run its moment:", "lab moment 02");

        new Milestones(course.progress()).momentChecked(course.lab().file(), true);
        assertThat(course.overview()).contains("02 segments           30 min   done", "No labs are left");
    }

    @Test
    @DisplayName("shows what has become red in a lab that is done, until it is green again")
    void redAgain() {
        course.finish();
        new Milestones(course.progress()).checked(course.lab().file(), Map.of(2, false, 3, false));
        assertThat(course.overview()).contains("min   done, but step 2 is red now", "lab check 02");

        course.finish();
        assertThat(course.overview()).contains("min   done\n").doesNotContain("red now");

        new Milestones(course.progress()).momentChecked(course.lab().file(), false);
        assertThat(course.overview()).contains("min   done, but the moment is red now");
    }

    @Test
    @DisplayName("leads from lab to lab in the order of the course, and then to those that were left out")
    void onward() throws Exception {
        course.addLab("01", "records");
        course.addLab("07", "groups");
        course.progress().routeChosen("all");
        course.progress().started("02");
        course.finish();
        assertThat(course.overview()).contains("Next is lab 07-groups: ", "lab start 07");

        course.finish("07");
        assertThat(course.overview()).contains("lab start 01");
    }

    @Test
    @DisplayName("fits into 80 columns")
    void narrow() throws Exception {
        course.addLab("10", "next-generation");
        assertThat(course.overview().lines()).allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(80));
    }

    @Test
    @DisplayName("start shows the goal, the text of the step, the file and its line, and the next command")
    void start() throws Exception {
        var line = course.text().lines().toList().indexOf("        throw todo(\"Lab 02, step 1: where does it end?\");") + 1;
        course.write("book/chapters/02-segments.adoc", "[#step-1]\n== Step 1\n\nAdd the `bytes`.");

        assertThat(course.say(new StartCommand(), "2")).contains("Lab 02-segments: a file that only grows",
            "Add the bytes.", "Step 1 of 3: Append (core, 10 minutes)",
            "Segment.java:" + line, "lab watch 02", "lab hint 02 1");
        assertThat(course.progress().current()).hasValue("02");
    }

    @Test
    @DisplayName("start goes on at the first step that is not green, also where its line is written already")
    void goOn() throws Exception {
        new Milestones(course.progress()).checked(course.lab().file(), Map.of(1, true));
        course.replace("throw todo(\"Lab 02, step 2: walk\");", "return 7;");

        assertThat(course.say(new StartCommand())).contains("Step 2 of 3: Read", "Segment.java, read")
            .doesNotContain("Segment.java:");
    }

    @Test
    @DisplayName("start opens a lab at a later step, fills in the steps before it, and keeps what the learner had")
    void startAtStep() throws Exception {
        course.replace("throw todo(\"Lab 02, step 1: where does it end?\");", "size = 7;");

        assertThat(course.say(new StartCommand(), "02", "--step", "2")).contains("before step 2: Segment.java", "saved in ",
            "Step 2 of 3: Read");
        assertThat(course.text()).contains("size += bytes;", "private void grow()", "throw todo(\"Lab 02, step 2: walk\");")
            .doesNotContain("lesson");
        try (var saved = Files.walk(root.resolve(".lab/aside/02-segments"))) {
            assertThat(saved.filter(Files::isRegularFile)).singleElement()
                .satisfies(file -> assertThat(file).content(UTF_8).contains("size = 7;"));
        }
        assertThat(course.say(new WhichCommand())).as("given code is not the learner's").startsWith("No step is green yet");
        assertThat(course.say(new StartCommand(), "02", "--step", "2")).as("nothing to do").doesNotContain("saved in");
    }

    @Test
    @DisplayName("start says how to get a file back that is missing")
    void missing() throws Exception {
        Files.delete(course.file());
        assertThat(course.say(new StartCommand(), "02")).contains("it is missing", "lab reset 02 Segment.java");
    }

    @Test
    @DisplayName("is not blocked by what an editor keeps beside a file: Emacs has a link that leads nowhere")
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "only administrators may create links there, so Emacs makes none")
    void editorsFile() throws Exception {
        Files.createSymbolicLink(course.file().resolveSibling(".#Segment.java"), Path.of("reader@laptop.4711"));

        assertThat(course.say(new StartCommand(), "02")).contains("Step 1 of 3");
        assertThat(course.say(new WhichCommand())).contains("No step is green yet");
    }

    @Test
    @DisplayName("a lab that does not exist cannot be opened, and the answer says what is used instead")
    void planned() {
        assertThatThrownBy(() -> course.say(new StartCommand(), "6")).isInstanceOf(LabException.class)
            .hasMessage("lab 06-fetch is planned but doesn't exist yet; the broker uses its finished layer. "
                + "Labs that exist: 02-segments");
        assertThatThrownBy(() -> course.say(new StartCommand(), "fetsch")).isInstanceOf(WrongUse.class);
    }

    @Test
    @DisplayName("JShell uses what the learner has written, also while its step is red")
    void written() throws Exception {
        assertThat(LearnerCode.written(course.repository(), course.lab()).hasAny()).isFalse();

        course.replace("throw todo(\"Lab 02, step 2: walk\");", "return 7;");
        assertThat(LearnerCode.written(course.repository(), course.lab()).inWords())
            .startsWith("Yours in 02-segments: Segment.read");
    }

    @Test
    @DisplayName("which names the learner's methods whose steps are green, and the files that are changed or missing")
    void which() throws Exception {
        assertThat(course.say(new WhichCommand())).startsWith("No step is green yet").doesNotContain("02-segments");

        course.replace("throw todo(\"Lab 02, step 2: walk\");", "return 7;");
        assertThat(course.say(new WhichCommand())).contains("02-segments: not green: step 1, 2, 3\n  changed: Segment.java");

        new Milestones(course.progress()).checked(course.lab().file(), Map.of(2, true));
        assertThat(course.say(new WhichCommand())).startsWith("Yours in 02-segments: Segment.read\nEverything else is the finished code.");

        course.replace("return 7;", "return seven;");
        assertThat(course.say(new WhichCommand())).startsWith("Yours in 02-segments: nothing\n")
            .contains("Segment.java is not used, because it does not compile with the finished code (line ");

        Files.delete(course.file());
        assertThat(course.say(new WhichCommand())).contains("missing: Segment.java");
    }
}
