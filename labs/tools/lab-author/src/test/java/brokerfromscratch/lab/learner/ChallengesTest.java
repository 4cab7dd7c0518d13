package brokerfromscratch.lab.learner;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.check.ChallengeRun;
import brokerfromscratch.lab.check.CheckEngine;
import brokerfromscratch.lab.check.ExamRun;
import brokerfromscratch.lab.check.Status;
import brokerfromscratch.lab.course.Milestones;
import brokerfromscratch.lab.project.Stop;
import brokerfromscratch.lab.rules.RulesRun;
import brokerfromscratch.lab.tasks.Passed;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The first challenge of a chapter")
@Tag("long")
@Timeout(7_200)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "it uses symbolic links")
class ChallengesTest {
    @TempDir
    private Path folder;
    private Computer computer;

    @BeforeEach
    void cloneCourse() throws IOException {
        computer = new Computer(folder.resolve("first"));
    }

    @AfterEach
    void removeLinks() throws IOException {
        computer.close();
    }

    @Test
    @DisplayName("fails before its answer and with the tempting one, passes with the printed one, and saves nothing")
    void judged() throws Exception {
        assertJudged(34);
    }

    @ParameterizedTest(name = "lab {0}")
    @Tag("release")
    @ValueSource(ints = {31, 32, 33, 35, 36, 37, 38})
    @DisplayName("does so in the other chapters, too")
    void otherChapters(int lab) throws Exception {
        assertJudged(lab);
    }

    private void assertJudged(int lab) throws Exception {
        var program = Computer.OURS.programAfter(lab + 1, 0);
        Folders.fill(computer.sources(), program);
        assertThat(verdict(lab, 1)).contains("FAILED", "isn't solved yet");

        var story = Challenges.solveWrongly(computer, lab);
        assertThat(verdict(lab, 1)).contains(story);

        Folders.fill(computer.sources(), program);
        Challenges.solve(computer, lab);
        assertThat(verdict(lab, 0)).contains("The challenge is solved");
        assertThat(computer.context().progress().isNew()).isTrue();
    }

    /** Returns what the command prints, on one line. */
    private String verdict(int number, int exitCode) {
        var lab = computer.context().course().ownBrokerLab(number);
        var printed = new ByteArrayOutputStream();
        var terminal = Terminal.into(new PrintStream(printed, true, StandardCharsets.UTF_8));
        var got = new ChallengeRun(lab.check(null, false, false), lab.home()).run(new Repository(computer.root()), terminal);
        var text = printed.toString(StandardCharsets.UTF_8);
        assertThat(got).as("the exit code after%n%s", text).isEqualTo(exitCode);
        return text.replaceAll("\\s+", " ");
    }

    @Test
    @Tag("release")
    @DisplayName("has an answer that stays up to the end, and a broker with all eight passes every check and the exam")
    void allAnswers() throws Exception {
        var typed = new ArrayList<String>();
        computer.lab("start --tasks");
        for (int lab = 31; lab <= 38; lab++) {
            var file = computer.context().course().ownBrokerLab(lab).file();
            while (computer.project().position().step().comesBefore(new Stop(lab, file.steps().size()))
                    || !Passed.of(computer.context()).pending().isEmpty()) {
                assertThat(computer.lab("start --ours")).doesNotContain("replaced", "compile");
            }
            typed.addAll(Challenges.solve(computer, lab));
            new Milestones(computer.context().progress()).passedAgain(file);
        }
        assertThat(String.join("", computer.project().files().values())).contains(typed);

        var last = computer.context().course().ownBrokerLab(38);
        try (var tests = new RulesRun(new Repository(computer.root()), last.check(), last::pieces)) {
            for (int lab = 31; lab <= 38; lab++) {
                var report = tests.ofLab(computer.sources(), lab);
                assertThat(report.exitCode()).as("%s", String.join("\n", report.lines())).isZero();
            }
        }
        try (var engine = CheckEngine.open(new Repository(computer.root()))) {
            var report = engine.check(last.check());
            assertThat(report.checks()).isNotEmpty().filteredOn(check -> check.status() == Status.FAILED).isEmpty();
            assertThat(report.isMomentGreen()).isTrue();
        }
        var exam = new ExamRun(last.check(), null, null);
        assertThat(exam.run(new Repository(computer.root()), last.home(), computer.context().terminal()))
            .as("the exam's exit code").isZero();
    }
}
