package brokerfromscratch.lab.screen;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.TaskText;
import brokerfromscratch.lab.pieces.Task;
import brokerfromscratch.lab.project.Stop;
import brokerfromscratch.lab.rules.RulesReport;
import brokerfromscratch.lab.rules.Verdict;
import brokerfromscratch.lab.screen.Findings.Stage;
import brokerfromscratch.lab.tasks.Outlook;
import brokerfromscratch.lab.tasks.Outlook.Way;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("In a terminal of 80 by 24, each task")
class TaskScreenTest {
    private static final Window WINDOW = new Window(79, 24, true);
    private static final Course COURSE = Course.of(new Repository(Path.of("../../..")));
    private static final List<Assignment.Item> TASKS = COURSE.ownBroker().pieces().tasks().stream()
        .map(task -> new Assignment.Item(task, COURSE.ownBrokerLab(task.lab()).file(), TaskText.of(task, COURSE), true)).toList();

    @Test
    @DisplayName("shows its question and all its requirements, below one line for each task of its step")
    void fits() {
        assertThat(TASKS).hasSize(25);
        TASKS.forEach(task -> assertShown(task, Stop.of(task.piece()), "", "  read    ./lab book 37, from the beginning"));
    }

    @Test
    @DisplayName("does so, too, if it's reopened in the step with the most tasks")
    void reopened() {
        TASKS.stream().filter(task -> task.piece().lab() < 37).forEach(task -> assertShown(task, new Stop(37, 1)));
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

    private static void assertShown(Assignment.Item open, Stop project, String... news) {
        var listed = TASKS.stream().filter(task -> task == open || Stop.of(task.piece()).equals(project)).toList();
        var verdicts = listed.stream().map(task -> new Verdict(task.piece(), Verdict.titleOf(task.piece()),
            List.of(new Verdict.Test("a test", task == open ? Verdict.Kind.OPEN : Verdict.Kind.PASSED,
                List.of("labs/" + task.piece().path() + ":123"), null)))).toList();
        var solved = listed.stream().filter(task -> task != open).map(Assignment.Item::piece).toList();
        var found = Findings.of(new Findings.Save(1, List.of(news)),
                new Assignment(COURSE.ownBrokerLab(project.lab()).file(), project.step(), listed))
            .with(new QuickResult(new RulesReport(List.of(), verdicts), List.of()))
            .with(new Outlook(Way.TASK_PENDING, solved, Optional.empty(), false, "")).at(Stage.TESTED);

        var lines = new TaskScreen(found, Path.of(""), WINDOW).lines("").stream().map(Line::text).toList();

        assertThat(lines).hasSize(24).allMatch(line -> line.length() < 80);
        assertThat(open.text().question()).endsWith("?");
        assertThat(open.text().requirements()).anyMatch(line -> line.startsWith("  * "));
        assertThat(words(lines)).startsWith("Lab " + open.piece().lab() + ", step " + open.piece().step())
            .containsSubsequence(verdicts.stream().map(Verdict::title).toList())
            .contains(open.text().question(), words(open.text().requirements()), "Press t");
    }

    private static String words(List<String> lines) {
        return String.join(" ", lines).replaceAll("\\h+", " ");
    }
}
