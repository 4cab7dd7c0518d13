package brokerfromscratch.lab.learner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.check.CheckJob;
import brokerfromscratch.lab.check.CheckResult;
import brokerfromscratch.lab.check.InsideRun;
import brokerfromscratch.lab.check.JobListener;
import brokerfromscratch.lab.check.LabReport;
import brokerfromscratch.lab.check.Problem;
import brokerfromscratch.lab.check.Status;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.screen.Line;
import brokerfromscratch.lab.screen.QuickResult;
import brokerfromscratch.lab.screen.Window;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Step 1 is green, and step 2 is open. The results of the checks are scripted. */
@DisplayName("In lab watch, a typo")
class WatchTyposTest implements SaveJudge.Tools {
    private static final Window WINDOW = new Window(79, 24, false);
    private static final String NOT_YAML = "my.yaml:7: this is not YAML";

    private SmallCourse course;
    private WatchState state;
    private SaveJudge judge;
    private Function<JobListener, Optional<LabReport>> run;

    @BeforeEach
    void atStep2(@TempDir Path root) throws IOException {
        course = new SmallCourse(root);
        var context = LearnerContext.at(course.repository(), Terminal.into(System.out));
        state = new WatchState(new StepView(context, course.lab(), course.lab().check()), null);
        judge = new SaveJudge(new WatchedProject(context, course.lab(), null), this, false, state::found);
        saveEndingWith(report(result(1, Status.PASSED), result(2, Status.TODO)));
    }

    @Test
    @DisplayName("in a manifest leaves the step, its ticks and the progress alone, although the checks fail in results.json")
    void unreadable() {
        assertThat(saveEndingWith(report(unreadable(1), unreadable(2))))
            .containsSubsequence("+ 1  - 2", "Step 2: Read", "cannot be read yet", NOT_YAML);

        assertThat(course.progress().lab("02").isGreen(1)).isTrue();
        assertThat(course.lab().home().resolve("target/lab/results.json")).content(UTF_8)
            .contains("\"problem\" : null", "\"status\" : \"failed\"", NOT_YAML);
    }

    @Test
    @DisplayName("in a manifest stays on the screen until a check has read the file")
    void repairedManifest() {
        saveEndingWith(report(unreadable(1), unreadable(2)));

        assertThat(saveRunning(result(1, Status.NOT_RUN), result(2, Status.NOT_RUN))).contains(NOT_YAML);
        assertThat(saveRunning(unreadable(1), result(2, Status.NOT_RUN))).contains(NOT_YAML);
        assertThat(saveRunning(result(1, Status.PASSED), result(2, Status.NOT_RUN))).doesNotContain(NOT_YAML);
    }

    @Test
    @DisplayName("in Java leaves the screen as soon as the first check begins")
    void repairedJava() {
        var problem = new Problem(Problem.Kind.DOES_NOT_COMPILE, List.of("Segment.java:8"));
        assertThat(saveEndingWith(new LabReport(course.lab().file(), new InsideRun(), problem, List.of(), 0)))
            .contains("Segment.java:8");

        assertThat(saveRunning(result(1, Status.NOT_RUN), result(2, Status.NOT_RUN)))
            .containsSubsequence("+ 1  - 2", "Step 2: Read", "The error is gone", "Checking").doesNotContain("Segment.java:8");
        assertThat(saveEndingWith(report(result(1, Status.PASSED), result(2, Status.FAILED))))
            .contains("Failing check").doesNotContain("The error is gone");
    }

    @Override
    public void onTestThread(Runnable work) {
        work.run();
    }

    @Override
    public void onCheckThread(Runnable work) {
        work.run();
    }

    @Override
    public QuickResult quickTest(CourseLab lab) {
        return QuickResult.NONE;
    }

    @Override
    public Optional<LabReport> check(CheckJob job, JobListener listener) {
        return run.apply(listener);
    }

    @Override
    public void abandonCheck() {}

    private String saveEndingWith(LabReport report) {
        return save(listener -> Optional.of(report));
    }

    /** Returns the screen while the first check without a result is running. */
    private String saveRunning(CheckResult... soFar) {
        var report = report(soFar);
        return save(listener -> {
            listener.started(report.checks().stream().filter(each -> each.status() == Status.NOT_RUN).findFirst().orElseThrow(),
                report);
            return Optional.empty();
        });
    }

    private String save(Function<JobListener, Optional<LabReport>> checks) {
        run = checks;
        state.saved(List.of());
        judge.judge(state.latest());
        return state.lines(WINDOW, LocalDateTime.now()).stream().map(Line::text).collect(Collectors.joining("\n"));
    }

    private LabReport report(CheckResult... checks) {
        return new LabReport(course.lab().file(), new InsideRun(), null, List.of(checks), 0);
    }

    private static CheckResult result(int step, Status status) {
        return new CheckResult("Check", "step" + step, "a title", "", false, step, false, status, "a message", null, null, "",
            List.of(), List.of(), 0, 0);
    }

    private static CheckResult unreadable(int step) {
        return new CheckResult("Check", "step" + step, "a title", "", false, step, false, Status.FAILED, NOT_YAML, null, null, "",
            List.of(), List.of(), 0, 0, "", "", true);
    }
}
