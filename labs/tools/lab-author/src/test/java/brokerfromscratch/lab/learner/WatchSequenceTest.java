package brokerfromscratch.lab.learner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.check.CheckResult;
import brokerfromscratch.lab.check.Fingerprint;
import brokerfromscratch.lab.check.LabReport;
import brokerfromscratch.lab.check.Status;
import brokerfromscratch.lab.check.Watch;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.project.Stop;
import brokerfromscratch.lab.screen.Line;
import brokerfromscratch.lab.screen.Window;
import brokerfromscratch.lab.tasks.TaskRoute;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The project, the compiler and the quick tests are real. The results of Kafka's clients are scripted, because they are slow. */
@Tag("long")
@DisplayName("Task by task, the screen of lab watch")
class WatchSequenceTest {
    private static final Window WINDOW = new Window(79, 24, true);
    private static final Piece COMMIT = Computer.OURS.named(33, "commit-entry");
    private static final Piece FIND = Computer.OURS.named(33, "intact-entries");
    private static final String WITHOUT_FORCE = "journal.append(entry); return entry.applyTo(state);";
    private static final String[] CELEBRATION = {"***", "Your code works", "You have finished"};
    private static final int MOMENT = 0;

    private final Map<Piece, String> withStub = new HashMap<>();
    private Computer computer;
    private LearnerContext context;
    private CourseLab lab;
    private TaskRoute route;
    private QuickTests quickTests;
    private WatchState state;

    @BeforeEach
    void firstTaskOfLab33(@TempDir Path root) throws Exception {
        computer = new Computer(root);
        computer.lab("start commitEntry");
        context = LearnerContext.of(computer.context().progress(), Terminal.of(System.out, InputStream.nullInputStream()));
        lab = context.lab("33");
        route = TaskRoute.through(lab, context).orElseThrow();
        quickTests = new QuickTests(lab, null, context);
        open(new WatchCommand().open(route, context));
    }

    @AfterEach
    void close() throws IOException {
        quickTests.close();
        computer.close();
    }

    @Test
    @DisplayName("shows the verdict on each save without a key, and leaves the next task to the key n")
    void latestVerdict() throws IOException {
        assertThat(save(COMMIT, ours(COMMIT))).containsSubsequence("this step's example", "Press n", "ok SingleNode.commitEntry");
        assertThat(checked(Status.FAILED, 1)).contains("Failing check");
        assertThat(open(new WatchCommand().open(route, context))).contains("this step's example");
        assertThat(route.here()).isEqualTo(Stop.of(COMMIT));
        assertThat(checked(Status.PASSED, 1)).containsSubsequence("this step's example", "Press n");

        assertThat(press('n')).contains("lab book 33", "findEntries is not written yet").doesNotContain("Press n");
        assertThat(save(FIND, "oops")).contains("does not compile", "oops").doesNotContain("not written yet");
        press('h');
        assertThat(save(FIND, "throw new Error(\"first\");")).contains("Hint", "a quick test fails");
        press('r');
        assertThat(save(FIND, "throw new Error(\"second\");")).contains("FAILED", "second").doesNotContain("The report");
        state.notJudged("The computer is busy.");
        assertThat(screen()).contains("FAILED");
    }

    @Test
    @DisplayName("lets a green step go on, but celebrates only when its quick test passes, even steps later")
    void greenStepWithFailingTest() throws IOException {
        assertThat(save(COMMIT, WITHOUT_FORCE)).contains("FAILED").doesNotContain("Press n");
        assertThat(checked(Status.PASSED, 1)).contains("FAILED", "doesn't count", "Press n").doesNotContain(CELEBRATION);

        assertThat(press('n')).contains("findEntries is not written yet", "commitEntry doesn't count");
        save(FIND, ours(FIND));
        assertThat(checked(Status.PASSED, 1, 2, 3, 4, MOMENT)).contains("ok Journal.findEntries", "FAILED SingleNode.commitEntry")
            .doesNotContain(CELEBRATION);
        assertThat(press('h')).contains("SingleNode.commitEntry", "Hint");
        press('q');

        computer.edit(COMMIT.path(), "return entry.applyTo", "journal.force(); $0");
        test();
        assertThat(checked(Status.PASSED, 1, 2, 3, 4, MOMENT)).contains("You have finished lab 33");
    }

    private String open(List<String> printed) throws IOException {
        state = new WatchState(context, lab, lab.check());
        state.beginWith(printed);
        return test();
    }

    private String save(Piece task, String code) throws IOException {
        var text = withStub.computeIfAbsent(task, any -> computer.text(task.path()));
        Files.writeString(computer.sources().resolve(task.path()), text, UTF_8);
        computer.answer(task, code);
        return test();
    }

    private String test() {
        var session = new WatchSession(null, lab, state, quickTests, new WatchedProject(context, lab, Optional.of(route)));
        session.wantsChecks();
        session.runEvents();
        return screen();
    }

    private String checked(Status status, int... steps) {
        var checks = IntStream.of(steps).mapToObj(step -> new CheckResult("Check", "step" + step, "a title", "", false, step,
            step == MOMENT, status, "a message", null, null, "", List.of(), List.of(), 0, 0)).toList();
        var report = new LabReport(lab.file(), lab.check().judge(), null, checks, 0, Fingerprint.of(lab.sourceRoot()));
        state.checked(new Watch.Result(report, 0, true), List.of());
        return screen();
    }

    private String press(char key) throws IOException {
        state.press(key, WINDOW, null);
        return state.nextLab().isPresent() ? open(new WatchCommand().goOn(route, context)) : screen();
    }

    private String screen() {
        return state.lines(WINDOW).stream().map(Line::text).collect(Collectors.joining(" ")).replaceAll(" +", " ");
    }

    private static String ours(Piece task) {
        return String.join("\n", task.task().body());
    }
}
