package brokerfromscratch.lab.learner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.check.CheckResult;
import brokerfromscratch.lab.check.LabReport;
import brokerfromscratch.lab.check.OutsideRun;
import brokerfromscratch.lab.check.ResultsFile;
import brokerfromscratch.lab.check.Status;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.project.Pace;
import brokerfromscratch.lab.project.Stop;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
@DisplayName("A lab of the small broker whose own checks are green")
class OwnChecksTest {
    private SmallCourse course;

    @BeforeEach
    void freshClone(@TempDir Path root) throws IOException {
        course = OwnBrokerTest.course(root);
    }

    @Test
    @DisplayName("is done if the earlier ones were, although its results say that they weren't run")
    void done() throws Exception {
        beAt(32, 3);
        course.finish("31");

        assertThat(check(32, Status.NOT_RUN)).contains("The lab is done", "lab start").doesNotContain("Before", "start 33");

        assertThat(ResultsFile.content(report(32, Status.NOT_RUN))).containsEntry("momentGreen", false)
            .containsEntry("points", 4L).containsEntry("maxPoints", 5);
        assertThat(course.say(new StartCommand())).contains("Lab 33, step 1");
    }

    @Test
    @DisplayName("lets the learner go on after a jump, and is done as soon as the earlier ones are")
    void afterJump() throws Exception {
        beAt(32, 3);

        assertThat(check(32, Status.NOT_RUN)).contains("will count as done", "lab check 32", "lab start")
            .doesNotContain("The lab is done");

        assertThat(course.firstScreen()).contains("0 of 8", "-> 33", "Get your next task");
        assertThat(course.say(new StartCommand(), "32")).contains("nothing has changed", "Get your next task");
        assertThat(course.say(new StartCommand())).contains("Lab 33, step 1");
        check(31, Status.NOT_RUN);
        assertThat(course.firstScreen()).contains("2 of 8", "-> 33");
    }

    @Test
    @DisplayName("doesn't hide an earlier lab that has failed in the full run")
    void earlierLabFails() throws Exception {
        beAt(32, 3);
        course.finish("31");

        assertThat(check(32, Status.FAILED)).doesNotContain("The lab is done");

        assertThat(check(32, Status.NOT_RUN))
            .containsIgnoringWhitespaces("an earlier lab's check is red now", "lab check 32");
        assertThat(check(32, Status.PASSED)).doesNotContainPattern("red\\s+now");
    }

    @Test
    @DisplayName("leads to the full run and then to the exam, if it is the last one")
    void lastLab() throws Exception {
        beAt(38, 3);

        assertThat(check(38, Status.NOT_RUN)).containsSubsequence("lab check 38.", "lab check 38 --exam");
        assertThat(course.firstScreen()).contains("-> 38");
        assertThat(check(38, Status.PASSED)).contains("lab check 38 --exam").doesNotContain("lab check 38.");
        assertThat(check(38, Status.NOT_RUN)).contains("lab check 38 --exam").doesNotContain("lab check 38.");
        assertThat(course.firstScreen()).contains("8 of 8", "-> the finale");
    }

    @Test
    @DisplayName("shows its stock client before the earlier labs run, and at another pace is done only after them")
    void storyFirst() {
        course.finish("31");
        var out = new ByteArrayOutputStream();
        var live = live(32, out);
        var full = report(32, Status.PASSED);

        live.earlierLabsBegin(new LabReport(full.lab(), full.judge(), null, report(32, Status.NOT_RUN).checks(), 1));

        assertThat(out.toString(UTF_8)).contains("3000 readings arrived");
        assertThat(course.progress().lab("32")).matches(saved -> saved.isGreenAlone(full.lab()) && !saved.isFinished());
        live.sayReport(full, false, false);
        live.conclude(full, true);
        assertThat(out.toString(UTF_8)).containsOnlyOnce("3000 readings arrived").contains("The lab is done");
    }

    @Test
    @DisplayName("no longer leads to the chapter's example, which comes before any other advice until then")
    void exampleFirst() throws IOException {
        Folders.copy(Path.of("../../../book/chapters"), course.repository().root().resolve("book/chapters"));
        beAt(32, 2);
        assertThat(course.firstScreen()).containsSubsequence("example", "lab jshell 32", "Get your next task");
        beAt(32, 3);
        assertThat(course.firstScreen()).containsSubsequence("example", "lab jshell 32", "Now let Kafka's own clients");

        assertThat(check(32, Status.NOT_RUN)).contains("Get your next task").doesNotContain("example");
    }

    /** Gives the project all code up to this step, with our answers. */
    private void beAt(int lab, int step) throws IOException {
        var project = course.ownBroker();
        Folders.fill(project.sources(), project.pieces().programAfter(lab, step));
        project.save(project.record().at(new Stop(lab, step), project.ours().changes().latest()).withPace(Pace.TASKS));
        course.progress().routeChosen("scratch");
        course.progress().started(String.valueOf(lab));
    }

    /** Returns what a check prints in which only the earlier labs may fail. */
    private String check(int lab, Status ofEarlierLabs) {
        var out = new ByteArrayOutputStream();
        var live = live(lab, out);
        var report = report(lab, ofEarlierLabs);
        if (ofEarlierLabs != Status.NOT_RUN) {
            live.earlierLabsBegin(report(lab, Status.NOT_RUN));
        }
        live.sayReport(report, false, false);
        live.conclude(report, !report.isMomentRed());
        return out.toString(UTF_8);
    }

    private LiveProgress live(int lab, ByteArrayOutputStream out) {
        var context = LearnerContext.at(course.repository(), Terminal.into(new PrintStream(out, true, UTF_8)));
        return new LiveProgress(context, context.course().ownBrokerLab(lab), true);
    }

    private LabReport report(int lab, Status ofEarlierLabs) {
        var file = Course.of(course.repository()).ownBrokerLab(lab).file();
        var checks = new ArrayList<CheckResult>();
        file.steps().forEach(step -> checks.add(result("a step", step.number(), Status.PASSED, List.of())));
        checks.add(result("a client", 0, Status.PASSED, List.of("3000 readings arrived")));
        IntStream.range(31, lab).forEach(each -> checks.add(result("x", 1, ofEarlierLabs, List.of()).fromLab("" + each)));
        var judge = ofEarlierLabs == Status.NOT_RUN ? OutsideRun.complete().withoutEarlierLabs() : OutsideRun.complete();
        return new LabReport(file, judge, null, checks, 1);
    }

    private static CheckResult result(String title, int step, Status status, List<String> output) {
        return new CheckResult("Check", title, title, "", false, step, step == 0, status, "", null, null, "", List.of(), output,
            0, 0);
    }
}
