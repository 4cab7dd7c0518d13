package brokerfromscratch.lab.learner;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.check.Problem;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.project.Pace;
import brokerfromscratch.lab.rules.RulesReport;
import brokerfromscratch.lab.rules.Verdict;
import brokerfromscratch.lab.screen.Findings.Stage;
import brokerfromscratch.lab.screen.Line;
import brokerfromscratch.lab.screen.QuickResult;
import brokerfromscratch.lab.screen.Window;
import brokerfromscratch.lab.tasks.Passed;
import brokerfromscratch.lab.tasks.TaskRoute;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
@DisplayName("Task by task, help")
class TaskHelpTest {
    private static final Window WINDOW = new Window(79, 40, true);

    private SmallCourse course;
    private LearnerContext context;
    private Piece first;
    private Piece second;

    @BeforeEach
    void stepWithTwoTasks(@TempDir Path root) throws Exception {
        course = OwnBrokerTest.course(root);
        Folders.copy(Path.of("../../../book/chapters"), root.resolve("book/chapters"));
        context = LearnerContext.at(course.repository(), Terminal.into(System.out));
        new RouteChoice(context).choose(Pace.TASKS);
        course.say(new StartCommand(), "33", "3");
        first = course.ownBroker().pieces().named(33, "original");
        second = course.ownBroker().pieces().named(33, "require-next");
    }

    @Test
    @DisplayName("is a hint that announces the answer, and then that answer alone, which counts as a look at the solution")
    void hintThenAnswer() throws Exception {
        assertThat(hint()).contains("Sequences.originalOf", "Next comes our answer").doesNotContain("lastSequence()");
        assertThat(hint("--all")).doesNotContain("lastSequence()");
        assertThat(course.progress().lab("33").wasSolutionShown(3)).isFalse();

        assertThat(hint()).contains("lastSequence()", "lab book 33 originalOf").doesNotContain("requireNext");
        assertThat(course.progress().lab("33").wasSolutionShown(3)).isTrue();
    }

    @Test
    @DisplayName("passes over a task that has passed, and turns to one of an earlier lab that was reopened")
    void followsTheTask() throws Exception {
        answer(first);
        Passed.of(context).note(new RulesReport(Optional.empty(), List.of(verdict(first, Verdict.Kind.PASSED))));
        assertThat(hint()).contains("requireNext");
        assertThat(course.say(new SolutionCommand())).contains("void requireNext").doesNotContain("findFirst");

        course.say(new StartCommand(), "--stub", "validate");

        assertThat(hint()).contains("Topics.validate", "lab hint 31 3");
        assertThat(hint("33", "3")).contains("requireNext");
    }

    @Test
    @DisplayName("asks the quick tests which of two answers needs it")
    void failingOne() throws Exception {
        answer(first);
        answer(second);
        var help = TaskRoute.current(context).orElseThrow().help();

        assertThat(help.toTest()).containsExactly(first, second);
        for (var ofFirst : List.of(Verdict.Kind.PASSED, Verdict.Kind.NEEDS_TASK)) {
            var report = new RulesReport(Optional.empty(),
                List.of(verdict(first, ofFirst), verdict(second, Verdict.Kind.FAILED)));
            assertThat(help.choose(Optional.of(report))).hasValue(second);
        }
    }

    @Test
    @DisplayName("in lab watch shows the answer only while its announcement is open, and the reasoning only after a pass")
    void keys() throws Exception {
        var lab = context.lab("33");
        var project = new WatchedProject(context, lab, null);
        var state = new WatchState(new TaskView(context, lab.home()), project.assignment());
        assertThat(press(state, "ahqh")).contains("Next comes our answer").doesNotContain("lastSequence()");
        assertThat(press(state, "h")).contains("lastSequence()");

        answer(first);
        var quick = new QuickResult(new RulesReport(Optional.empty(),
            List.of(verdict(first, Verdict.Kind.PASSED), verdict(second, Verdict.Kind.FAILED))), List.of());
        state.found(state.latest().with(quick).with(project.outlook(quick)).at(Stage.TESTED));

        assertThat(press(state, "q")).contains("FAILED", "Press a").doesNotContain("Press n");
        assertThat(press(state, "a")).contains("lastSequence()", "resends every unanswered batch")
            .doesNotContain("void requireNext");
        assertThat(press(state, "h")).contains("Sequences.requireNext");
    }

    @Test
    @DisplayName("in lab watch stays with the task that has just failed while the next save doesn't compile")
    void focus() {
        var project = new WatchedProject(context, context.lab("33"), null);
        var state = new WatchState(new TaskView(context, context.lab("33").home()), project.assignment());
        var verdicts = List.of(verdict(first, Verdict.Kind.OPEN), verdict(second, Verdict.Kind.FAILED));
        state.found(state.latest().with(new QuickResult(new RulesReport(Optional.empty(), verdicts), List.of())));

        state.saved(List.of());
        var typo = new RulesReport(Optional.of(new Problem(Problem.Kind.DOES_NOT_COMPILE, List.of("a typo"))), List.of());
        state.found(state.latest().with(new QuickResult(typo, List.of())).at(Stage.TESTED));

        assertThat(press(state, "")).containsSubsequence("requireNext: ", "a typo").doesNotContain("originalOf: ");
    }

    @Test
    @DisplayName("begins with the task's question and requirements, which each form of lab start prints")
    void printsTask() throws Exception {
        assertThat(course.say(new StartCommand(), "originalOf")).contains("Is this batch a retry?", "* Several can come again");
        assertThat(course.say(new StartCommand())).contains("Is this batch a retry?");
        assertThat(course.say(new StartCommand(), "--stub", "validate")).contains("May this topic be created?");
    }

    private void answer(Piece task) throws IOException {
        var file = course.ownBroker().sources().resolve(task.path());
        Files.writeString(file, Files.readString(file).replace(String.join("\n", task.task().stub()),
            String.join("\n", task.task().alternative())));
    }

    private static Verdict verdict(Piece task, Verdict.Kind kind) {
        return new Verdict(task, Verdict.titleOf(task), List.of(new Verdict.Test("a test", kind, List.of("a story"), task)));
    }

    private String hint(String... words) throws Exception {
        return course.say(new HintCommand(), words);
    }

    private static String press(WatchState state, String keys) {
        for (var key : keys.toCharArray()) {
            state.press(key, WINDOW);
        }
        return state.lines(WINDOW, LocalDateTime.now()).stream().map(Line::text).collect(Collectors.joining("\n"));
    }
}
