package brokerfromscratch.lab.learner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.check.CheckJob;
import brokerfromscratch.lab.check.CheckResult;
import brokerfromscratch.lab.check.Fingerprint;
import brokerfromscratch.lab.check.JobListener;
import brokerfromscratch.lab.check.LabReport;
import brokerfromscratch.lab.check.Status;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.project.Stop;
import brokerfromscratch.lab.screen.FullScreen;
import brokerfromscratch.lab.screen.Line;
import brokerfromscratch.lab.screen.QuickResult;
import brokerfromscratch.lab.screen.Window;
import brokerfromscratch.lab.tasks.TaskRoute;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The project, the compiler and the quick tests are real. The results of Kafka's clients are scripted, because they are slow, and
 * the test decides when each of the two threads gets to work.
 */
@Tag("long")
@DisplayName("Task by task, the screen of lab watch")
class WatchSequenceTest implements SaveJudge.Tools {
    private static final Window WINDOW = new Window(79, 24, true);
    private static final Piece COMMIT = Computer.OURS.named(33, "commit-entry");
    private static final Piece FIND = Computer.OURS.named(33, "intact-entries");
    private static final String WITHOUT_FORCE = "journal.append(entry); return entry.applyTo(state);";
    private static final String[] CELEBRATION = {"***", "own checks pass", "You have finished"};
    private static final int MOMENT = 0;

    private final Map<Piece, String> withStub = new HashMap<>();
    private final Queue<Runnable> testThread = new ArrayDeque<>();
    private final Queue<Runnable> checkThread = new ArrayDeque<>();
    private final Queue<LabReport> scripted = new ArrayDeque<>();       // a check that finds none here fails the test
    private Computer computer;
    private LearnerContext context;
    private CourseLab lab;
    private TaskRoute route;
    private QuickTests quickTests;
    private WatchSession session;

    @BeforeEach
    void firstTaskOfLab33(@TempDir Path root) throws Exception {
        computer = new Computer(root);
        computer.lab("start commitEntry");
        context = LearnerContext.of(computer.context().progress(), Terminal.of(System.out, InputStream.nullInputStream()));
        lab = context.lab("33");
        route = TaskRoute.through(lab, context).orElseThrow();
        quickTests = new QuickTests(null, context);
        open();
    }

    @AfterEach
    void close() throws IOException {
        quickTests.close();
        computer.close();
    }

    @Test
    @DisplayName("shows the verdict on each save without a key, and leaves the next task to the key n")
    void latestVerdict() throws IOException {
        assertThat(save(COMMIT, ours(COMMIT))).containsSubsequence("ok SingleNode.commitEntry", "this step's example", "Press n");
        assertThat(checked(Status.FAILED, 1)).contains("Failing check").doesNotContain("Press n");
        open();
        assertThat(tested()).contains("this step's example");
        assertThat(route.here()).isEqualTo(Stop.of(COMMIT));
        assertThat(checked(Status.PASSED, 1)).containsSubsequence("this step's example", "Press n");
        open();
        tested();
        assertThat(drain(checkThread)).as("without another run").contains("the step's checks pass");
        assertThat(results()).exists();

        assertThat(press('n')).contains("lab book 33", "findEntries is not written yet", "Which entries survived?")
            .doesNotContain("Press n");
        assertThat(results()).doesNotExist();
        assertThat(save(FIND, "oops")).contains("Which entries survived?", "Journal.java:", "doesn't compile")
            .doesNotContain("not written yet");
        press('h');
        assertThat(save(FIND, "throw new Error(\"first\");")).contains("Hint", "a quick test fails");
        press('r');
        assertThat(save(FIND, "throw new Error(\"second\");")).contains("FAILED", "second").doesNotContain("The report");
        assertThat(drain(checkThread)).as("no check starts").contains("a quick test fails");
    }

    @Test
    @DisplayName("lets lab check open the way past a failing quick test, but celebrates only when that passes, even steps later")
    void greenStepWithFailingTest() throws IOException {
        assertThat(save(COMMIT, WITHOUT_FORCE)).contains("FAILED").doesNotContain("Press n", "example");
        assertThat(press('n')).contains("Not yet");
        new ProgressUpdate(context, lab).save(report(Status.PASSED, 1));

        assertThat(press('n')).contains("findEntries is not written yet", "commitEntry doesn't count");
        save(FIND, ours(FIND));
        assertThat(checked(Status.PASSED, 1, 2, 3, 4, MOMENT)).contains("ok Journal.findEntries", "FAILED SingleNode.commitEntry")
            .doesNotContain(CELEBRATION);
        assertThat(press('h')).contains("SingleNode.commitEntry", "Hint");
        press('q');

        computer.edit(COMMIT.path(), "return entry.applyTo", "journal.force(); $0");
        assertThat(screen()).doesNotContain("ok Journal", "FAILED");
        tested();
        assertThat(results()).doesNotExist();
        assertThat(checked(Status.PASSED, 1, 2, 3, 4, MOMENT)).contains("You have finished lab 33");
    }

    @Override
    public void onTestThread(Runnable work) {
        testThread.add(work);
    }

    @Override
    public void onCheckThread(Runnable work) {
        checkThread.add(work);
    }

    @Override
    public QuickResult quickTest(CourseLab tested) {
        return quickTests.run(tested);
    }

    @Override
    public Optional<LabReport> check(CheckJob job, JobListener listener) {
        var report = scripted.remove();
        listener.jobEnded(report);
        return Optional.of(report);
    }

    @Override
    public void abandonCheck() {}

    private void open() throws IOException {
        var printed = new WatchCommand().open(route, context);
        session = new WatchSession(new WatchedProject(context, lab, null), this, Optional.empty());
        session.judgeFiles(printed);
    }

    private String save(Piece task, String code) throws IOException {
        var text = withStub.computeIfAbsent(task, any -> computer.text(task.path()));
        Files.writeString(computer.sources().resolve(task.path()), text, UTF_8);
        computer.answer(task, code);
        return tested();
    }

    private String tested() throws IOException {
        return drain(testThread);
    }

    private String checked(Status status, int... steps) throws IOException {
        scripted.add(report(status, steps));
        return drain(checkThread);
    }

    private LabReport report(Status status, int... steps) {
        var checks = IntStream.of(steps).mapToObj(step -> new CheckResult("Check", "step" + step, "a title", "", false, step,
            step == MOMENT, status, "a message", null, null, "", List.of(), List.of(), 0, 0)).toList();
        return new LabReport(lab.file(), lab.check().judge(), null, checks, 0, Fingerprint.of(lab.sourceRoot()));
    }

    private String press(char key) throws IOException {
        session.turn(key, WINDOW);
        return tested();
    }

    private String drain(Queue<Runnable> thread) throws IOException {
        session.turn(FullScreen.NONE, WINDOW);
        while (!thread.isEmpty()) {
            thread.remove().run();
            session.turn(FullScreen.NONE, WINDOW);
        }
        return screen();
    }

    private String screen() throws IOException {
        session.turn(FullScreen.NONE, WINDOW);
        return session.state().lines(WINDOW, LocalDateTime.now()).stream().map(Line::text).collect(Collectors.joining(" "))
            .replaceAll(" +", " ");
    }

    private Path results() {
        return lab.home().resolve("target/lab/results.json");
    }

    private static String ours(Piece task) {
        return String.join("\n", task.task().body());
    }
}
