package brokerfromscratch.lab.learner;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.course.Milestones;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A newcomer who opens a lab by its number")
class NewcomerTest {
    private static final String TASKS = "lab start --tasks";

    private SmallCourse course;

    @BeforeEach
    void freshClone(@TempDir Path root) throws IOException {
        course = OwnBrokerTest.course(root);
        course.addLab("10", "clients");
    }

    @Test
    @DisplayName("is told where the course begins until a step passes with their own code")
    void untilSolved() throws Exception {
        assertThat(course.say(new StartCommand(), "2", "2").strip()).endsWith(TASKS);
        assertThat(course.firstScreen()).containsSubsequence("lab watch 02", TASKS);
        assertThat(course.firstScreen().lines()).hasSizeLessThan(24).allMatch(line -> line.length() <= 80);

        new Milestones(course.progress()).checked(course.lab().file(), Map.of(2, true));

        assertThat(course.say(new StartCommand(), "2") + course.firstScreen()).doesNotContain("--tasks");
    }

    @ParameterizedTest(name = "start {0}")
    @CsvSource({"31, 'the route from scratch, at a pace where you write'", "10, the applications route"})
    @DisplayName("is told first and last what that has chosen, and then no more")
    void choice(String lab, String chosen) throws Exception {
        var lines = course.say(new StartCommand(), lab).lines().toList();

        assertThat(lines.get(0)).contains(chosen).hasSizeLessThanOrEqualTo(80);
        assertThat(lines.get(1)).endsWith(TASKS).hasSizeLessThanOrEqualTo(80);
        assertThat(lines).endsWith(lines.get(0), lines.get(1));
        assertThat(course.say(new StartCommand(), lab) + course.firstScreen()).doesNotContain("--tasks");
    }

    @Test
    @DisplayName("sees the same minutes in both lists, until they have a slower pace")
    void minutes() throws Exception {
        assertThat(course.firstScreen()).containsPattern("31 .* 70 min");
        assertThat(course.overview()).contains("The small broker, task by task").containsPattern("31 own-topics +70 min");

        course.say(new StartCommand(), "31");

        assertThat(course.firstScreen()).containsPattern("31 own-topics +190 min");
        assertThat(course.overview()).containsPattern("31 own-topics +190 min");
    }
}
