package brokerfromscratch.lab.screen;

import brokerfromscratch.lab.check.CheckResult;
import brokerfromscratch.lab.check.LabReport;
import brokerfromscratch.lab.check.ReportText;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.project.Stop;
import brokerfromscratch.lab.rules.Verdict;
import brokerfromscratch.lab.screen.Findings.Stage;
import brokerfromscratch.lab.screen.Line.Tone;
import brokerfromscratch.lab.tasks.TaskStartText;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Lays out the screen of {@code lab watch}, task by task. It shows nothing but the findings about one save:
 *
 * <pre>
 *   the lab and its step
 *   one line per task
 *   the details: the first failure, or the open task, or the finished lab. Only these are cut to fit
 *   the offers
 *   the status line and the keys
 * </pre>
 */
public record TaskScreen(Findings found, Path home, Window window) {
    private static final String KEYS = "t task   h hint   s step   c chapter   r report   m moment   n next   q quit";
    private static final String MORE_IN_REPORT = "Press r for the rest.";
    private static final String MORE_IN_TASK = "Press t for the whole task.";
    private static final String NOT_COUNTING = " doesn't count until it passes";
    private static final int MOST_NEWS = 2;         // lines
    private static final int MOST_EARLIER_TASKS = 2;

    public List<Line> lines(String statusLine) {
        var inHeading = status().inHeading();
        var lab = inHeading.map(Assignment.Item::lab).orElse(found.assignment().lab());
        var step = lab.step(inHeading.map(task -> task.piece().step()).orElse(found.assignment().step()));
        var isReopened = inHeading.filter(task -> !isOfStep(task)).isPresent();
        var title = Line.between(Tone.STRONG, "Lab %s, step %d of %d: %s".formatted(lab.lab(), step.number(), lab.steps().size(),
            step.title()), isReopened ? "(project at " + found.assignment().stop() + ")" : "", window.width());
        return window.frame(title, body(), statusLine, KEYS);
    }

    private List<Line> body() {
        if (found.stage() == Stage.BLOCKED) {
            return cut(text(Tone.PLAIN, found.remarks()), window.room(KEYS), MORE_IN_REPORT);
        }
        var news = cut(text(Tone.PLAIN, TaskStartText.forWatch(found.save().news())), MOST_NEWS,
            "Press r for all that has changed.");
        var top = joined(news, taskLines());
        var offers = text(Tone.STRONG, status().offers());
        var room = window.room(KEYS) - top.size() - 1 - offers.size();
        var details = details(room);
        var upper = spaced(top, details);
        return details.size() < room ? spaced(upper, offers) : joined(upper, offers);
    }

    // ---- one line per task ----

    private List<Line> taskLines() {
        var tasks = found.assignment().tasks();
        var earlier = tasks.stream().filter(task -> !isOfStep(task)).flatMap(task -> lineOf(task.piece()).stream()).toList();
        return joined(cut(earlier, MOST_EARLIER_TASKS, "        Press r for more tasks of earlier steps."),
            tasks.stream().filter(this::isOfStep).flatMap(task -> lineOf(task.piece()).stream()).toList());
    }

    private boolean isOfStep(Assignment.Item task) {
        return Stop.of(task.piece()).equals(found.assignment().stop());
    }

    private List<Line> lineOf(Piece task) {
        var title = Verdict.titleOf(task);
        var verdict = found.quick().verdictOn(task).orElse(new Verdict(task, title, List.of()));
        var test = verdict.decisive();
        var isLeftBehind = found.quick().leftBehind().contains(task);
        return switch (verdict.kind()) {
            case PASSED -> text(Tone.GOOD, verdict.inWords());
            case FAILED -> text(Tone.BAD, "FAILED  " + title + (isLeftBehind ? NOT_COUNTING : ""));
            case OPEN -> text(Tone.PLAIN, "open    " + title + " is not written yet: " + withoutFolder(test.story().get(0)));
            case NEEDS_TASK -> text(Tone.PLAIN, "waits   " + title
                + (isLeftBehind ? NOT_COUNTING : " needs " + Verdict.titleOf(test.stub()) + " first"));
            case CANNOT_RUN -> text(Tone.FAINT, "...     " + title);
        };
    }

    private static String withoutFolder(String place) {
        return place.replaceFirst(".*[/\\\\]", "");
    }

    // ---- the details ----

    private List<Line> details(int room) {
        if (found.stage() == Stage.MOVING) {
            return List.of();
        }
        if (found.stage() == Stage.NOT_JUDGED) {
            return cut(text(Tone.PLAIN, found.remarks()), room, MORE_IN_REPORT);
        }
        if (!found.quick().report().compiles()) {
            return problem(found.quick().report().lines(), room);
        }
        if (status().isRed()) {
            var checks = found.checked().orElseThrow();
            return checks.failure().map(check -> failedCheck(check, room))
                .orElseGet(() -> problem(ReportText.inWidth(checks.report(), home, window.symbols(), window.width()), room));
        }
        if (status().showsBanner()) {
            return finishedLab(found.checked().orElseThrow().report(), room);
        }
        return status().subject()
            .map(task -> found.quick().has(task.piece(), Verdict.Kind.FAILED) ? failedTask(task, room) : openTask(task, room))
            .orElseGet(this::runningCheck);
    }

    private List<Line> openTask(Assignment.Item task, int room) {
        var more = text(Tone.FAINT, MORE_IN_TASK);
        var withTools = joined(spaced(question(task), text(Tone.PLAIN, task.text().tools())), more);
        return withTools.size() <= room ? withTools : cut(joined(question(task), more), room, MORE_IN_TASK);
    }

    private List<Line> question(Assignment.Item task) {
        return joined(text(Tone.STRONG, task.piece().task().method() + ": " + task.text().question()),
            text(Tone.PLAIN, task.text().requirements()));
    }

    private List<Line> failedTask(Assignment.Item task, int room) {
        var test = found.quick().report().of(task.piece()).decisive();
        var failure = joined(text(Tone.BAD, task.piece().task().method() + " fails this test: " + test.title()),
            text(Tone.PLAIN, indented(test.story())));
        var withQuestion = spaced(failure, question(task));
        return withQuestion.size() <= room ? withQuestion : cut(failure, room, MORE_IN_REPORT);
    }

    private List<Line> problem(List<String> lines, int room) {
        var problem = joined(text(Tone.BAD, lines.get(0)), text(Tone.PLAIN, lines.subList(1, lines.size())));
        return cut(joined(problem, WatchScreen.differencesIn(found.remarks(), room - problem.size(), window)), room,
            MORE_IN_REPORT);
    }

    private List<Line> failedCheck(CheckResult check, int room) {
        var heading = text(Tone.BAD, "Failing check:  " + check.name() + ": " + check.title());
        var compared = WatchScreen.differencesIn(found.remarks(), (room - heading.size()) / 2, window);
        var failure = new Failure(check, true, window.width()).in(room - heading.size() - compared.size());
        return joined(joined(heading, failure), compared);
    }

    private List<Line> runningCheck() {
        return found.checks().flatMap(Checks::running).map(check -> text(Tone.FAINT, "Checking: " + check.title()))
            .orElse(List.of());
    }

    private List<Line> finishedLab(LabReport report, int room) {
        var story = report.ofOwnMoment().stream().flatMap(check -> check.output().stream()).toList();
        var moment = joined(text(Tone.GOOD, window.tick() + " " + report.lab().moment()), text(Tone.PLAIN, indented(story)));
        return cut(joined(window.banner("You have finished lab %s!".formatted(report.lab().lab())), moment), room,
            MORE_IN_REPORT);
    }

    private TaskStatus status() {
        return new TaskStatus(found);
    }

    // ---- lines ----

    private List<Line> cut(List<Line> lines, int room, String whereToReadOn) {
        return lines.size() <= room ? lines : joined(lines.subList(0, Math.max(0, room - 1)), text(Tone.FAINT, whereToReadOn));
    }

    private List<Line> text(Tone tone, String paragraph) {
        return Line.of(tone, paragraph, window.width());
    }

    private List<Line> text(Tone tone, List<String> paragraphs) {
        return paragraphs.stream().flatMap(paragraph -> text(tone, paragraph).stream()).toList();
    }

    private static List<String> indented(List<String> lines) {
        return lines.stream().map("  "::concat).toList();
    }

    private static List<Line> joined(List<Line> upper, List<Line> lower) {
        return Stream.concat(upper.stream(), lower.stream()).toList();
    }

    private static List<Line> spaced(List<Line> upper, List<Line> lower) {
        return joined(upper.isEmpty() || lower.isEmpty() ? upper : joined(upper, List.of(Line.EMPTY)), lower);
    }
}
