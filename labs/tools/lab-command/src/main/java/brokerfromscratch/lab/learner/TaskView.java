package brokerfromscratch.lab.learner;

import brokerfromscratch.lab.check.ReportText;
import brokerfromscratch.lab.course.Chapter;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.project.Stop;
import brokerfromscratch.lab.rules.RulesRun;
import brokerfromscratch.lab.rules.Verdict;
import brokerfromscratch.lab.screen.Checks;
import brokerfromscratch.lab.screen.Findings;
import brokerfromscratch.lab.screen.Findings.Stage;
import brokerfromscratch.lab.screen.Line;
import brokerfromscratch.lab.screen.Page;
import brokerfromscratch.lab.screen.TaskScreen;
import brokerfromscratch.lab.screen.TaskStatus;
import brokerfromscratch.lab.screen.Window;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The view for a learner who goes task by task. It remembers nothing, so it can't show the result of an earlier save.
 *
 * @param home the project's folder
 */
record TaskView(LearnerContext context, Path home) implements WatchView {
    @Override
    public List<Line> lines(Findings found, String status, Window window) {
        return new TaskScreen(found, home, window).lines(status);
    }

    @Override
    public String status(Findings found, LocalDateTime now) {
        return new TaskStatus(found).line(now);
    }

    @Override
    public Optional<String> refusal(int key, Findings found, LocalDateTime now) {
        if (key == 'n') {
            return new TaskStatus(found).refusal(now);
        }
        return hints(found).isPresent() ? Optional.empty() : Optional.of("No task needs a hint. " + status(found, now));
    }

    @Override
    public Optional<Page> advance(Findings before, Findings found, Optional<Page> open) {
        var isOtherStep = !found.assignment().stop().equals(before.assignment().stop());
        if (isOtherStep || found.stage() == Stage.BLOCKED || newlyPassed(found) > newlyPassed(before)) {
            return Optional.empty();
        }
        var hasNewVerdict = !found.quick().equals(before.quick()) || found.stage() == Stage.CHECKED;
        return hasNewVerdict ? open.filter(page -> !WatchPages.isReport(page)) : open;
    }

    private static long newlyPassed(Findings found) {
        return found.assignment().tasks().stream()
            .filter(task -> task.isPending() && found.quick().has(task.piece(), Verdict.Kind.PASSED)).count();
    }

    @Override
    public Optional<Page> pageFor(int key, Findings found, Optional<Page> open, Window window) {
        var status = new TaskStatus(found);
        return switch (key) {
            case 't' -> Optional.of(WatchPages.tasks(
                Stream.concat(status.subject().stream(), found.assignment().tasks().stream()).distinct().toList()));
            case 'h' -> hints(found).map(hints -> WatchPages.nextHint(hints, open));
            case 'a' -> WatchPages.reasoning(found.outlook().solved(), context.course());
            case 's', 'c' -> Optional.of(chapter(status, key == 's'));
            case 'r' -> Optional.of(report(found, window));
            default -> Optional.empty();
        };
    }

    /** A network check can fail although every task has passed. Then the hints are those of its step. */
    private Optional<Hints> hints(Findings found) {
        var lab = found.assignment().lab();
        return new TaskStatus(found).subject().map(task -> Hints.ofTask(context, task.piece()))
            .or(() -> found.checked().flatMap(Checks::failure).filter(check -> !check.isMoment())
                .map(check -> Hints.ofStep(context, context.lab(lab.lab()), lab.step(check.step()))));
    }

    private Page chapter(TaskStatus status, boolean atStep) {
        var stop = status.inHeading().map(task -> Stop.of(task.piece())).orElse(status.found().assignment().stop());
        var step = status.showsBanner() && !atStep ? 0 : stop.step();
        var lab = context.course().ownBrokerLab(stop.lab());
        return WatchPages.chapter(lab, Chapter.of(lab), step, "", atStep);
    }

    private Page report(Findings found, Window window) {
        var lines = new ArrayList<>(found.quick().hasRun() ? found.quick().report().lines() : List.<String>of());
        found.checked().ifPresent(all -> lines.addAll(ReportText.inWidth(all.report(), home, window.symbols(), window.width())));
        lines.addAll(found.remarks());
        lines.add("");
        lines.addAll(found.save().news());
        return WatchPages.report(lines, LearnerContext.type(found.checked().isPresent() ? "check" : "check " + RulesRun.OPTION));
    }
}
