package brokerfromscratch.lab.learner;

import brokerfromscratch.lab.course.Chapter;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.pieces.Piece;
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
        return new TaskScreen(found, window).lines(status);
    }

    @Override
    public String status(Findings found, LocalDateTime now) {
        return new TaskStatus(found).line(now);
    }

    @Override
    public Optional<String> refusal(int key, Findings found, LocalDateTime now) {
        return switch (key) {
            case 'n' -> new TaskStatus(found).refusal(now);
            case 'h' -> Optional.of("No task needs a hint. " + status(found, now)).filter(any -> hints(found).isEmpty());
            case 'a' -> Optional.of("Our answer comes once yours has passed. For a hint, press h.")
                .filter(any -> found.outlook().solved().isEmpty());
            case 'm' -> Optional.of("The moment comes once the lab's last step has passed.").filter(any -> !offersMoment(found));
            default -> Optional.empty();
        };
    }

    @Override
    public boolean offersMoment(Findings found) {
        return new TaskStatus(found).offersMoment();
    }

    @Override
    public Optional<Page> advance(Findings before, Findings found, Optional<Page> open) {
        var isOtherStep = !found.assignment().stop().equals(before.assignment().stop());
        if (isOtherStep || found.stage() == Stage.BLOCKED || newlyPassed(found) > newlyPassed(before)) {
            return Optional.empty();
        }
        var hasNewVerdict = !found.quick().equals(before.quick()) || found.stage() == Stage.CHECKED;
        return hasNewVerdict ? open.filter(page -> page.kind() != Page.Kind.REPORT) : open;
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
                Stream.concat(status.shown().stream(), found.assignment().tasks().stream()).distinct().toList()));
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
        var toRead = status.showsBanner() ? 0 : firstUnread(stop);
        var lab = context.course().ownBrokerLab(stop.lab());
        return WatchPages.chapter(lab, Chapter.forTasks(lab), atStep ? stop.step() : toRead, "", atStep);
    }

    /** As in the advice of {@code lab start}, the reading includes the steps without a task that were passed over. */
    private int firstUnread(Stop stop) {
        return 1 + context.course().ownBroker().pieces().tasks().stream().filter(task -> task.lab() == stop.lab())
            .mapToInt(Piece::step).filter(step -> step < stop.step()).max().orElse(0);
    }

    private Page report(Findings found, Window window) {
        var lines = new ArrayList<>(found.quick().hasRun() ? found.quick().report().lines() : List.<String>of());
        found.checked().ifPresent(all -> lines.addAll(WatchPages.linesOf(all.report(), home, window)));
        lines.addAll(found.remarks());
        lines.add("");
        found.save().news().forEach(said -> lines.add(said.text()));
        return WatchPages.report(lines, LearnerContext.type(found.checked().isPresent() ? "check" : "check " + RulesRun.OPTION));
    }
}
