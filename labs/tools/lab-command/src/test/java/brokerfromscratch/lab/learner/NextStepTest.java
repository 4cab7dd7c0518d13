package brokerfromscratch.lab.learner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.check.CheckJob;
import brokerfromscratch.lab.check.CheckResult;
import brokerfromscratch.lab.check.ExamRun;
import brokerfromscratch.lab.check.JobListener;
import brokerfromscratch.lab.check.LabReport;
import brokerfromscratch.lab.check.Status;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.Milestones;
import brokerfromscratch.lab.demo.DemoReport;
import brokerfromscratch.lab.project.Pace;
import brokerfromscratch.lab.project.Stop;
import brokerfromscratch.lab.screen.FullScreen;
import brokerfromscratch.lab.screen.Line;
import brokerfromscratch.lab.screen.QuickResult;
import brokerfromscratch.lab.screen.Window;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The results of the checks are scripted: a finished lab passes again, and any other has only stubs. */
@DisplayName("Lab alone, the demo, check, watch with its key n, and start")
@Tag("long")
class NextStepTest implements SaveJudge.Tools {
    private static final Window WINDOW = new Window(200, 40, false);

    private SmallCourse course;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        a newcomer in another lab   | 03 | lab start --tasks           |    | lab start --tasks
        mid-task                    | 31 | Settings.self               |    | Settings.self
        after the exam              | 38 | lab start 12                | 12 | lab start 12
        a lab followed by a lab     | 12 | lab start 23                | 23 | lab start 23
        a lab followed by a page    | 23 | lab book 19                 |    | lab book 19
        the next such lab           | 26 | lab book production-cluster |    | lab book production-cluster
        a detour after the exam     | 07 | lab start 12                | 12 | lab start 12
        another route               | 06 | lab start 07                | 07 | Lab 07-groups
        its lab followed by a page  | 17 | lab book 19                 |    | lab book 19
        its finale                  | 20 | lab demo --mine --brokers 3 |    | lab demo --mine --brokers 3
        the end                     | 22 | the end of the course       |    | the end of the course
        """)
    @DisplayName("all name the same next step")
    void agree(String state, String lab, String named, String openedByN, String afterStart, @TempDir Path root) throws Exception {
        course = OwnBrokerTest.course(root);
        reach(lab);

        assertThat(course.firstScreen()).as("lab").contains(named);
        assertThat(printed(DemoReport::tellNextStep)).as("demo").contains(named);
        assertThat(printed(this::check)).as("check").contains(named);
        watch(named, openedByN);
        assertThat(course.say(new StartCommand())).as("start").contains(afterStart);
    }

    private void reach(String lab) throws Exception {
        for (var each : "03 06 07 11 12 13 14 15 17 20 21 22 23 26".split(" ")) {
            course.addLab(each, context().lab(each).name());
        }
        switch (lab) {
            case "03" -> course.say(new StartCommand(), "3");
            case "31" -> course.say(new StartCommand(), "--tasks");
            case "06" -> finish("short", "02 06");
            case "20" -> finish("short", "02 06 07 13 17 20");
            case "17" -> finish("operations", "13 15 17");
            case "07" -> finishAfterExam("07");
            case "38" -> finishAfterExam("38");
            default -> finishAfterExam("12 23 26 03 11 13 14 15 21 22".replaceFirst("(?<=" + lab + ").*", ""));
        }
    }

    private void finishAfterExam(String labs) throws IOException {
        var project = course.ownBroker();
        Folders.fill(project.sources(), project.pieces().programAfter(38, 3));
        project.save(project.record().at(new Stop(38, 3), project.ours().changes().latest()).withPace(Pace.TASKS));
        finish("scratch", "31 32 33 34 35 36 37 38");
        new Milestones(course.progress()).finalePassed(ExamRun.COMMAND);
        finish("scratch", labs);
    }

    private void finish(String route, String labs) {
        course.progress().routeChosen(route);
        for (var lab : labs.split(" ")) {
            course.progress().started(lab);
            course.finish(lab);
        }
    }

    private void check(LearnerContext context) {
        var lab = context.lab(null);
        var report = report(lab.check());
        new LiveProgress(context, lab, true).conclude(report, report.isAllGreen());
    }

    /** The key opens the next step if that is a lab. Otherwise the screen names it. */
    private void watch(String named, String openedByN) throws IOException {
        var project = new WatchedProject(context(), context().lab(null), null);
        try (var session = new WatchSession(project, this, Optional.empty())) {
            session.judgeFiles(List.of());
            session.turn(FullScreen.NONE, WINDOW);
            if (course.progress().lab(project.lab().lab()).isFinished()) {
                assertThat(screenOf(session)).contains("Press c for the end of the chapter",
                    openedByN == null ? named : "n for lab " + openedByN);
            }
            session.turn('n', WINDOW);
            session.turn(FullScreen.NONE, WINDOW);

            assertThat(session.ending().flatMap(WatchSession.Ending::nextLab).map(CourseLab::lab))
                .isEqualTo(Optional.ofNullable(openedByN));
            assertThat(screenOf(session)).contains(openedByN == null ? named.replace("Settings.", "") : openedByN);
        }
    }

    private static String screenOf(WatchSession session) {
        return session.state().lines(WINDOW, LocalDateTime.now()).stream().map(Line::text).collect(Collectors.joining("\n"));
    }

    private LabReport report(CheckJob job) {
        var status = course.progress().lab(job.lab().lab()).isFinished() ? Status.PASSED : Status.TODO;
        var checks = Stream.concat(job.lab().steps().stream().map(step -> step.number()), Stream.of(0))
            .map(step -> new CheckResult("Check", "step" + step, "a title", "", false, step, step == 0, status, "", null, null,
                "", List.of(), List.of(), 0, 0));
        return new LabReport(job.lab(), job.judge(), null, checks.toList(), 0);
    }

    private LearnerContext context() {
        return LearnerContext.at(course.repository(), Terminal.into(System.out));
    }

    private String printed(Consumer<LearnerContext> command) {
        var out = new ByteArrayOutputStream();
        command.accept(LearnerContext.at(course.repository(), Terminal.into(new PrintStream(out, true, UTF_8))));
        return out.toString(UTF_8);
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
        return Optional.of(report(job));
    }

    @Override
    public void abandonCheck() {}
}
