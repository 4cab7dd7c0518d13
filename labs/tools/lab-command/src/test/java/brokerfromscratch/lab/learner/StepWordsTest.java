package brokerfromscratch.lab.learner;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.OperatingSystem;
import brokerfromscratch.lab.check.Fingerprint;
import brokerfromscratch.lab.main.TypedCommand;
import brokerfromscratch.lab.project.Pace;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("For a reader at the first task, the words after a command")
@Tag("long")
class StepWordsTest {
    @TempDir
    private static Path root;
    private static SmallCourse course;

    @BeforeAll
    static void firstTask() throws Exception {
        course = OwnBrokerTest.course(root);
        course.write("book/chapters/33-own-disk.adoc", "");
        course.say(new StartCommand(), "--tasks");
        type("list");
    }

    @ParameterizedTest
    @ValueSource(strings = {"solution 2.1", "solution 33.1", "hint --all segments.2", "hint 31.2 --all", "start 02.9",
        "check 02.1 --rules", "check --seed 7 99.1"})
    @DisplayName("can have a dot between the lab and the step")
    void dot(String command) {
        assertThat(type(command)).isEqualTo(type(command.replace('.', ' ')));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        hint commitEntry                     | hint 33 1 --all
        hint --all commitEntry               | hint --all 33 1
        check --rules SingleNode.commitEntry | check --rules 33 1
        check 33 commitEntry                 | check 33 1
        solution 33 33.1                     | solution 33 1
        start 33 commitEntry                 | start commitEntry
        start --step=33.1                    | start 33 1
        start --stub 31.2                    | start --stub self
        watch 33.1                           | watch 33
        watch 02 2                           | watch 02
        moment commitEntry --finished        | moment 33 --finished
        book commitEntry                     | book 33 commitEntry
        book 33.1                            | book 33
        reset 31.2                           | reset self
        reset 33 3                           | reset requireNext
        reset 31.1                           | reset read
        reset 34.3                           | start 34 3
        reset 02.1                           | reset 02 Segment.java
        33.1                                 | start 33 1
        commitEntry                          | start commitEntry
        """)
    @DisplayName("get the exact command if they are a step or a task that it can't take, and nothing changes")
    void corrected(String command, String meant) throws Exception {
        var before = state();

        var typed = type(command);

        assertThat(typed.exitCode()).isEqualTo(2);
        assertThat(typed.output()).endsWith(": " + OperatingSystem.labCommand() + " " + meant + "\n");
        assertThat(state()).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(strings = {"31.2", "02.3", "commitEntry", "skip", "start 33 commitEntry", "start --step=33.1", "reset 31.1",
        "reset 31.2", "reset 02.1", "solution commitEntry --take"})
    @DisplayName("get a warning with a command that can replace the reader's code")
    void maySetAside(String command) {
        assertThat(type(command).output()).contains("may set your code aside");
    }

    @ParameterizedTest
    @CsvSource({"35, true", "watch 35.1, true", "watch commitEntry, true", "02, false", "watch 02.1, false", "book 35.1, false"})
    @DisplayName("get a warning with a command that can jump over tasks, and only then")
    void maySkip(String command, boolean warns) {
        assertThat(type(command).output().contains("get our answers")).isEqualTo(warns);
    }

    @ParameterizedTest
    @ValueSource(strings = {"hint requireNext", "hint self", "stuck"})
    @DisplayName("get a command for hints that gives no answer away, however often it's typed")
    void harmlessHint(String command) {
        var advice = type(command).output().strip();
        var offered = advice.substring(advice.lastIndexOf("hint "));

        type(offered);

        assertThat(type(offered).output()).contains("Hint 1").doesNotContain("Our answer");
    }

    @Test
    @DisplayName("get one hint at a time at another pace, because a step's last hint is almost the code")
    void hintLineByLine(@TempDir Path other) throws Exception {
        OwnBrokerTest.course(other).progress().paceChosen(Pace.LINES);

        assertThat(TypedCommand.in(other, "hint", "requireNext").output()).endsWith(" hint 33 3\n");
    }

    @Test
    @DisplayName("get each task of the step from reset")
    void severalTasks() {
        assertThat(type("reset 33.3").output()).contains("reset originalOf", "reset requireNext");
    }

    @ParameterizedTest
    @ValueSource(strings = {"hint disk", "check 33 one", "hint 33.9", "watch 99", "start myTask", "reset 31.x", "next"})
    @DisplayName("get the reader's next step if they are unknown")
    void unknown(String command) {
        var typed = type(command);

        assertThat(typed.exitCode()).isEqualTo(2);
        assertThat(typed.output()).startsWith("lab: ").containsOnlyOnce("Your next task is Frames.read");
    }

    @ParameterizedTest
    @ValueSource(strings = {"check 33 1 --mine", "check 33.1 --al", "start validate --stub self --ours", "test"})
    @DisplayName("get neither if something else is wrong, or if a guess has its own answer")
    void otherError(String command) {
        assertThat(type(command).output()).startsWith("lab: ").doesNotContain("can't take", "Your next task");
    }

    private static TypedCommand type(String command) {
        return TypedCommand.in(root, command.split(" "));
    }

    private static String state() throws Exception {
        return Fingerprint.of(root.resolve("labs")) + Files.readString(course.repository().progressFile());
    }
}
