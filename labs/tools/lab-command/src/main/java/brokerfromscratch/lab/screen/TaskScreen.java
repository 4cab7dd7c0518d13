package brokerfromscratch.lab.screen;

import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.course.Paragraph;
import brokerfromscratch.lab.rules.Verdict;
import brokerfromscratch.lab.screen.Line.Tone;
import brokerfromscratch.lab.tasks.TaskStart;
import java.util.List;
import java.util.stream.Collectors;

/** Fills the {@link Layout} of {@code lab watch}, task by task. It shows nothing but the task and the findings about one save. */
public record TaskScreen(Findings found, Window window) {
    private static final String KEYS = "t task  h hint  a answer  s step  c chapter  r report  %sn next  q quit";
    private static final String NOT_COUNTING = " doesn't count until it passes";
    private static final int MOST_NEWS = 3;         // rows
    private static final int MOST_OTHER_TASKS = 2;  // rows, in the short form

    public List<Line> lines(String statusLine) {
        var inHeading = status().inHeading();
        var lab = inHeading.map(Assignment.Item::lab).orElse(found.assignment().lab());
        var step = lab.step(inHeading.map(task -> task.piece().step()).orElse(found.assignment().step()));
        var title = Line.between(Tone.STRONG, "Lab %s, step %d of %d: %s".formatted(lab.lab(), step.number(), lab.steps().size(),
            step.title()), isReopened() ? "(project at " + found.assignment().stop() + ")" : "", window.width());
        var keys = KEYS.formatted(status().offersMoment() ? "m moment  " : "");
        var room = window.room(keys);
        var body = status().showsBanner() ? finishedLab(room) : body(new Layout(window, task(), room));
        return window.frame(title, body, statusLine, keys);
    }

    private List<Line> task() {
        return status().shown().map(task -> Line.joined(
                window.text(Tone.STRONG, task.piece().task().method() + ": " + task.text().question()),
                window.text(Tone.PLAIN, task.text().requirements()), window.text(Tone.PLAIN, task.text().tools())))
            .orElseGet(() -> window.text(Tone.STRONG, "This step has no task. Press c to read about the new code."));
    }

    private List<Line> body(Layout layout) {
        return switch (found.stage()) {
            case MOVING -> List.of();
            case BLOCKED -> layout.with(window.text(Tone.STRONG, found.remarks()));
            case NOT_JUDGED -> layout.withoutVerdict(found.remarks());
            case TESTING, WAITING, CHECKING, TESTED, CHECKED -> verdict(layout);
        };
    }

    private List<Line> verdict(Layout layout) {
        var problem = found.quick().report().problem().or(() -> found.checked().map(checks -> checks.report().problem()));
        if (problem.isPresent()) {
            return layout.withProblem(problem.get(), found.remarks());
        }
        var failed = found.checked().flatMap(Checks::failure);
        if (failed.isPresent()) {
            var heading = window.text(Tone.BAD, "Failing check:  " + failed.get().name() + ": " + failed.get().title());
            var offers = window.text(Tone.PLAIN, status().offers());
            return layout.withFailure(Line.joined(inOneParagraph(found.assignment().tasks()), offers), heading,
                new Failure(failed.get(), true, window.width()), found.remarks());
        }
        return quickTests(layout);
    }

    /** The verdict on the task above comes last, so that its failing example can follow. */
    private List<Line> quickTests(Layout layout) {
        var shown = status().shown().stream().toList();
        var others = found.assignment().tasks().stream().filter(task -> !shown.contains(task)).toList();
        var offers = window.text(Tone.STRONG, status().offers());
        var news = window.cut(window.text(Tone.PLAIN, found.save().news().stream().filter(Terminal.Said::isHighlight)
            .map(this::withKey).toList()), MOST_NEWS);
        var own = Line.joined(oneLineEach(shown), window.indented(example()));
        var whole = Line.joined(oneLineEach(others), own, offers, news, runningCheck());

        var wayOn = status().leadsOn() ? offers : List.<Line>of();
        var inShort = Line.joined(inOneParagraph(others), own, wayOn, news);
        if (inShort.size() > layout.room() * 2 / 3) {       // the other tasks and the news would crowd out this task
            var heading = oneLineEach(shown);
            inShort = Line.joined(heading, exampleIn(layout.mostForVerdict() - heading.size() - wayOn.size()), wayOn);
        }
        return layout.with(whole, inShort);
    }

    /** The reading can begin before the project's step, because a step without a task arrives with the next. So s won't do. */
    private String withKey(Terminal.Said news) {
        return news.text().strip() + (news.text().startsWith(TaskStart.READING) && !isReopened() ? " (or press c)" : "");
    }

    /** Returns true if the heading and the keys are about a task of an earlier step. */
    private boolean isReopened() {
        return status().inHeading().filter(task -> !found.assignment().isOfStep(task)).isPresent();
    }

    // ---- the tasks' verdicts ----

    private List<Line> oneLineEach(List<Assignment.Item> tasks) {
        return tasks.stream().map(this::verdictOn)
            .flatMap(verdict -> window.text(Tone.of(verdict.kind()), inShort(verdict) + detailsOf(verdict)).stream()).toList();
    }

    private List<Line> inOneParagraph(List<Assignment.Item> tasks) {
        var text = tasks.stream().map(task -> inShort(verdictOn(task)).replaceAll(" +", String.valueOf(Paragraph.NO_BREAK)))
            .collect(Collectors.joining(", "));
        return tasks.size() < 2 ? oneLineEach(tasks) : window.cut(window.text(Tone.PLAIN, text), MOST_OTHER_TASKS);
    }

    private Verdict verdictOn(Assignment.Item task) {
        return found.quick().verdictOn(task.piece()).orElse(new Verdict(task.piece(), Verdict.titleOf(task.piece()), List.of()));
    }

    private static String inShort(Verdict verdict) {
        return switch (verdict.kind()) {
            case PASSED -> "ok      ";
            case FAILED -> "FAILED  ";
            case OPEN -> "open    ";
            case NEEDS_TASK -> "waits   ";
            case CANNOT_RUN -> verdict.isUntested() ? "skipped " : "...     ";
        } + verdict.title();
    }

    private String detailsOf(Verdict verdict) {
        var test = verdict.decisive();
        var isLeftBehind = found.quick().leftBehind().contains(verdict.task());
        return switch (verdict.kind()) {
            case FAILED -> isLeftBehind ? NOT_COUNTING : ": " + test.title();
            case OPEN -> " is not written yet: " + test.story().get(0).replaceFirst(".*[/\\\\]", "");
            case NEEDS_TASK -> isLeftBehind ? NOT_COUNTING : " needs " + Verdict.titleOf(test.stub()) + " first";
            case CANNOT_RUN -> verdict.isUntested() ? verdict.whyUntested() : "";
            case PASSED -> "";
        };
    }

    private List<String> example() {
        return status().shown().map(this::verdictOn).filter(verdict -> verdict.kind() == Verdict.Kind.FAILED)
            .map(verdict -> verdict.decisive().story()).orElse(List.of());
    }

    /** An example tells a situation, and then indents what went wrong. If it's too long, the rows around that place stay. */
    private List<Line> exampleIn(int room) {
        var rows = window.indented(example());
        var kept = Math.max(1, room - 1);
        if (rows.size() <= kept + 1) {
            return rows;
        }
        var situation = window.indented(example().stream().takeWhile(line -> !line.startsWith("    ")).toList());
        var first = Math.max(0, Math.min(rows.size() - kept, situation.size() - kept * 2 / 3));
        return Line.joined(rows.subList(first, first + kept), window.text(Tone.FAINT, "  ... Press r for the whole example."));
    }

    // ---- the checks ----

    private List<Line> runningCheck() {
        return found.checks().flatMap(Checks::running).map(check -> window.text(Tone.FAINT, "Checking: " + check.title()))
            .orElse(List.of());
    }

    private List<Line> finishedLab(int room) {
        var report = found.checked().orElseThrow().report();
        var offers = window.text(Tone.STRONG, status().offers());
        var above = Line.joined(window.banner(report.lab().lab(), found.outlook().isLabFinished()),
            oneLineEach(found.assignment().tasks()), window.moment(report));
        return Line.joined(window.cut(above, room - offers.size()), offers);
    }

    private TaskStatus status() {
        return new TaskStatus(found);
    }
}
