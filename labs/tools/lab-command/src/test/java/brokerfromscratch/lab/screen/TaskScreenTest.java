package brokerfromscratch.lab.screen;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.check.CheckResult;
import brokerfromscratch.lab.check.LabReport;
import brokerfromscratch.lab.check.Problem;
import brokerfromscratch.lab.check.Status;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.TaskText;
import brokerfromscratch.lab.pieces.Task;
import brokerfromscratch.lab.project.Stop;
import brokerfromscratch.lab.rules.RulesReport;
import brokerfromscratch.lab.rules.Verdict;
import brokerfromscratch.lab.screen.Findings.Stage;
import brokerfromscratch.lab.tasks.Outlook;
import brokerfromscratch.lab.tasks.Outlook.Way;
import brokerfromscratch.lab.tasks.TaskStart;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("In a terminal of 80 by 24, each task")
class TaskScreenTest {
    private static final List<String> EXAMPLE = List.of("one", "two", "three", "four", "    expected 1, got 2", "a", "cause");
    private static final Course COURSE = Course.of(new Repository(Path.of("../../..")));
    private static final List<Assignment.Item> TASKS = COURSE.ownBroker().pieces().tasks().stream()
        .map(task -> new Assignment.Item(task, COURSE.ownBrokerLab(task.lab()).file(), TaskText.of(task, COURSE), true)).toList();

    @Test
    @DisplayName("shows its question and all its requirements, above a verdict for each task of its step")
    void fits() {
        assertThat(TASKS).hasSize(27);
        TASKS.forEach(task -> assertShown(task, Stop.of(task.piece()),
            new Terminal.Said("  read    ./lab book 37, from the beginning", true)));
    }

    @Test
    @DisplayName("does so, too, if it's reopened in the step with the most tasks")
    void reopened() {
        TASKS.stream().filter(task -> task.piece().lab() < 37).forEach(task -> assertShown(task, new Stop(37, 1)));
    }

    @Test
    @DisplayName("names the key c for what to read, because s would skip the first of two steps that arrive together")
    void keyForReading() {
        var reading = new Terminal.Said(TaskStart.READING + "./lab book 31, from the beginning", true);
        var withoutTask = Findings.of(new Findings.Save(1, List.of()),
            new Assignment(COURSE.ownBrokerLab(37).file(), 3, List.of(), Optional.empty()));

        assertThat(words(lines(tested(TASKS.get(1), new Stop(31, 2), Verdict.Kind.OPEN, reading), 24)))
            .contains("from the beginning (or press c)");
        assertThat(words(lines(withoutTask, 24))).contains("Press c to read").doesNotContain("Press s");
    }

    @Test
    @DisplayName("has a whole box with its stub, but without its hint, our answer or our reasoning")
    void givesNothingAway() {
        for (var task : TASKS) {
            var text = task.text();
            var answer = task.piece().task().body().stream().filter(line -> !task.piece().removed().contains(line))
                .map(String::strip).filter(line -> line.length() > 10).toList();

            assertThat(String.join("\n", text.whole())).contains(text.requirements())
                .contains(Task.YOUR_TURN + task.piece().task().method())
                .doesNotContain(answer).doesNotContain(text.hint().get(0), text.reasoning().get(0), "::", "`");
            assertThat(text.reasoning()).noneMatch(line -> line.contains("answer::"));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {12, 24, 50})
    @DisplayName("keeps its rows through a compile error and a failure, in other heights too, and gives way from its end")
    void staysInPlace(int height) {
        for (var task : TASKS) {
            var failed = tested(task, Stop.of(task.piece()), Verdict.Kind.FAILED);
            var typo = new Problem(Problem.Kind.DOES_NOT_COMPILE, List.of("labs/A.java:7", "a b", " ^", "why"), "A.java:7: why");
            var broken = failed.ofNextSave(List.of())
                .with(new QuickResult(new RulesReport(Optional.of(typo), List.of()), List.of()));
            var whole = lines(broken, 99).stream().takeWhile(line -> !line.equals(typo.heading())).toList();
            var bothFit = whole.size() + EXAMPLE.size() + 5 <= height;

            assertThat(words(whole)).contains(words(task.text().requirements()), words(task.text().tools()));
            assertThat(lines(broken, height)).startsWith(first(whole, height - 4));
            assertThat(words(lines(broken, height))).contains("A.java:7", "why");
            assertThat(lines(failed, height)).startsWith(first(whole, bothFit ? height : 3));
            assertThat(words(lines(failed, height))).contains("FAILED", "expected 1, got 2");
        }
    }

    @Test
    @DisplayName("leads to a banner that calls its lab finished only if no earlier lab was jumped over")
    void banner() {
        var job = COURSE.ownBrokerLab(32).check();
        var checks = Stream.of(1, 2, 3, 0).map(step -> new CheckResult("Check", "step" + step, "", "", false, step, step == 0,
            Status.PASSED, "", null, null, "", List.of(), List.of(), 0, 0)).toList();
        var found = tested(TASKS.get(2), new Stop(32, 3), Verdict.Kind.PASSED).at(Stage.CHECKED)
            .with(Checks.of(job, new LabReport(job.lab(), job.judge(), null, checks, 0), Optional.empty()));

        assertThat(words(lines(found.with(new Outlook(Way.OPEN, List.of(), Optional.empty(), true, "")), 24)))
            .contains("You have finished lab 32", "m moment");
        assertThat(words(lines(found.with(new Outlook(Way.OPEN, List.of(), Optional.empty(), false, "")), 24)))
            .contains("own checks pass", "will count as done").doesNotContain("finished");
    }

    private static String[] first(List<String> lines, int count) {
        return lines.stream().limit(Math.min(count, lines.size() - 1)).toArray(String[]::new);
    }

    private static void assertShown(Assignment.Item open, Stop project, Terminal.Said... news) {
        var found = tested(open, project, Verdict.Kind.OPEN, news);
        var lines = lines(found, 24);

        assertThat(lines).hasSize(24).allMatch(line -> line.length() < 80);
        assertThat(open.text().question()).endsWith("?");
        assertThat(open.text().requirements()).anyMatch(line -> line.startsWith("  * "));
        assertThat(words(lines)).startsWith("Lab " + open.piece().lab() + ", step " + open.piece().step())
            .contains(found.quick().report().verdicts().stream().map(Verdict::title).toList())
            .contains(open.text().question(), words(open.text().requirements()));
    }

    private static Findings tested(Assignment.Item open, Stop project, Verdict.Kind kind, Terminal.Said... news) {
        var listed = TASKS.stream().filter(task -> task == open || Stop.of(task.piece()).equals(project)).toList();
        var verdicts = listed.stream().map(task -> new Verdict(task.piece(), Verdict.titleOf(task.piece()),
            List.of(new Verdict.Test("a test", task == open ? kind : Verdict.Kind.PASSED,
                kind == Verdict.Kind.FAILED ? EXAMPLE : List.of("labs/" + task.piece().path() + ":123"), null)))).toList();
        var solved = listed.stream().filter(task -> task != open).map(Assignment.Item::piece).toList();
        return Findings.of(new Findings.Save(1, List.of(news)),
                new Assignment(COURSE.ownBrokerLab(project.lab()).file(), project.step(), listed, Optional.empty()))
            .with(new QuickResult(new RulesReport(Optional.empty(), verdicts), List.of()))
            .with(new Outlook(Way.TASK_PENDING, solved, Optional.empty(), false, "")).at(Stage.TESTED);
    }

    private static List<String> lines(Findings found, int height) {
        return new TaskScreen(found, new Window(79, height, true)).lines("").stream().map(Line::text).toList();
    }

    private static String words(List<String> lines) {
        return String.join(" ", lines).replaceAll("\\h+", " ");
    }
}
