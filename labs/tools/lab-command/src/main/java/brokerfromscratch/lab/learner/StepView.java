package brokerfromscratch.lab.learner;

import brokerfromscratch.lab.check.ChallengeRun;
import brokerfromscratch.lab.check.CheckJob;
import brokerfromscratch.lab.check.CheckResult;
import brokerfromscratch.lab.check.LabReport;
import brokerfromscratch.lab.check.Problem;
import brokerfromscratch.lab.check.Requirements;
import brokerfromscratch.lab.course.Chapter;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.OwnBrokerLab;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.rules.Verdict;
import brokerfromscratch.lab.screen.Checks;
import brokerfromscratch.lab.screen.Findings;
import brokerfromscratch.lab.screen.Findings.Stage;
import brokerfromscratch.lab.screen.Line;
import brokerfromscratch.lab.screen.Page;
import brokerfromscratch.lab.screen.QuickResult;
import brokerfromscratch.lab.screen.Standing;
import brokerfromscratch.lab.screen.StepScreen;
import brokerfromscratch.lab.screen.Window;
import brokerfromscratch.lab.steps.LabFile;
import brokerfromscratch.lab.tasks.NextStep;
import brokerfromscratch.lab.tasks.Passed;
import brokerfromscratch.lab.tasks.TaskHelp;
import brokerfromscratch.lab.tasks.TaskRoute;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The view for the large broker's labs and the small broker's other paces. It celebrates what has turned green since the last
 * result, so it remembers that result. While the status line says that a save is being checked, the learner can still read it.
 */
final class StepView implements WatchView {
    private final LearnerContext context;
    private final CourseLab lab;
    private final Path holdingFile;         // so that a new start does not celebrate old wins
    private LabReport report;
    private Standing standing;              // after the last report whose code compiled
    private boolean isRepaired;             // the last result was a problem that is gone, and the next one isn't there yet
    private List<String> differences = List.of();
    private QuickResult quick = QuickResult.NONE;

    StepView(LearnerContext context, CourseLab lab, CheckJob job) throws IOException {
        this.context = context;
        this.lab = lab;
        this.holdingFile = Files.createDirectories(context.repository().root().resolve("target/lab"))
            .resolve("holding-" + lab.lab() + ".txt");
        var holding = new HashSet<>(Files.exists(holdingFile) ? Files.readAllLines(holdingFile) : Set.<String>of());
        job.lab().steps().stream().map(LabFile.Step::number).filter(context.progress().lab(lab.lab())::isGreen)
            .forEach(step -> holding.add(Standing.green(step)));
        this.report = new LabReport(job.lab(), job.judge(), null, List.of(), 0);
        this.standing = new Standing(report, new Requirements(lab.home()), holding);
    }

    // ---- results ----

    /** A win closes the page that is open. After other results, the learner can read on. */
    @Override
    public Optional<Page> advance(Findings before, Findings found, Optional<Page> open) {
        var isTaskSolved = quick.needsWork() && found.quick().hasRun() && !found.quick().needsWork();
        quick = found.quick();
        if (!hasReport(found) && hasRepair(found)) {
            forgetProblem();
            return open.filter(page -> page.kind() != Page.Kind.REPORT);
        }
        if (!hasReport(found) || found.part() == before.part()) {
            return isTaskSolved ? Optional.empty() : open;
        }
        var wasDone = standing.isDone();
        remember(found, hasReport(before) ? standing.before() : standing.holding());
        if (showsQuickTests(found)) {
            return open;
        }
        var hasFinished = standing.isDone() && !wasDone;
        return standing.isWin() || hasFinished ? Optional.empty() : open.filter(page -> page.kind() != Page.Kind.REPORT);
    }

    private boolean hasRepair(Findings found) {
        return report.problem() != null && found.checks().filter(checks -> checks.disproves(report.problem())).isPresent();
    }

    private void forgetProblem() {
        isRepaired = true;
        report = standing.report();
        differences = List.of();
    }

    private void remember(Findings found, Set<String> heldBefore) {
        isRepaired = false;
        report = found.checks().orElseThrow().report();
        standing = new Standing(report.problem() == null ? report : standing.report(), standing.page(), heldBefore);
        differences = found.remarks();
        try {
            Files.write(holdingFile, standing.holding());
        } catch (IOException e) {
            // without this file, the next start only celebrates again
        }
    }

    /** The steps' results are shown as soon as the moment begins, because that takes a while. */
    private static boolean hasReport(Findings found) {
        return found.part() != Checks.Part.STEPS;
    }

    /** A failing quick test stays even if the step is green, because a client can't see every fault. */
    private boolean showsQuickTests(Findings found) {
        return hasReport(found) ? quick.needsWork() : quick.hasRun();
    }

    // ---- the main screen ----

    @Override
    public List<Line> lines(Findings found, String status, Window window) {
        var screen = new StepScreen(standing, window, offersMoment(found));
        return screen.framed(body(screen, found), status);
    }

    private List<Line> body(StepScreen screen, Findings found) {
        if (found.stage() == Stage.NOT_JUDGED && !quick.needsWork()) {
            return screen.withoutVerdict(found.remarks());
        }
        if (showsQuickTests(found)) {
            return screen.ofQuickTests(quick.report(), offers(hasReport(found) && standing.isDone()));
        }
        if (isRepaired) {
            return screen.afterRepair();
        }
        return report.problem() != null ? screen.ofProblem(report.problem(), differences)
            : screen.ofChecks(differences, standing.isDone() ? offers(true) : List.of(), isFinished());
    }

    /** In a layer's moment, our code fills in the open steps. The small broker has only the learner's. */
    @Override
    public boolean offersMoment(Findings found) {
        return report.isFromOutside() ? report.isCoreGreen() : !report.greenSteps().isEmpty();
    }

    private List<Piece> solved() {
        return quick.hasRun() ? TaskHelp.solvedIn(quick.report(), context.course().ownBroker().read()) : List.of();
    }

    private List<String> offers(boolean isLabGreen) {
        var offers = new ArrayList<>(quick.failing().stream().filter(task -> Passed.of(context).isSettled(task))
            .map(Verdict::titleOf).map("A green step lets you go on, but %s doesn't count until its quick tests pass."::formatted)
            .toList());
        if (!solved().isEmpty()) {
            offers.add("Press a for our answer and our reasoning.");
        }
        if (isLabGreen && isFinished() && lab instanceof OwnBrokerLab) {
            offers.add(ChallengeRun.offerAfter(lab.lab()));
        }
        if (isLabGreen) {
            offers.add(isFinished() ? NextStep.of(context).offerAfter(lab.lab()) : TaskRoute.notDoneYet(lab.lab()));
        }
        return offers;
    }

    private boolean isFinished() {
        return context.progress().lab(lab.lab()).isFinished();
    }

    // ---- the status line ----

    @Override
    public String status(Findings found, LocalDateTime now) {
        if (found.stage() == Stage.NOT_JUDGED) {
            return Findings.NOT_JUDGED;
        }
        return switch (found.part()) {
            case STEPS -> duringSteps(found);
            case MOMENT -> "The moment is running ...";
            case EARLIER_LABS -> found.checks().flatMap(Checks::lastGreenLab)
                .map("Lab %s is still green. Checking ..."::formatted).orElse("The earlier labs' checks are running ...");
            case ENDED -> "Checked at %s: %s. Save a file to check again.".formatted(found.time(), verdict());
        };
    }

    private String duringSteps(Findings found) {
        if (found.quick().needsWork()) {
            return "Not yet: %s. The step's check runs anyway ...".formatted(found.quick().inWords());
        }
        return found.checks().filter(any -> lab instanceof OwnBrokerLab).flatMap(Checks::lastGreenStep)
            .map("Step %d is green. Checking ..."::formatted)
            .orElse(found.quick().hasRun() ? "Kafka's clients are next ..." : "Checking ...");
    }

    private String verdict() {
        if (quick.needsWork()) {
            return quick.inWords();
        } else if (report.problem() != null) {
            return report.problem().kind() == Problem.Kind.DOES_NOT_COMPILE ? "your code doesn't compile" : "no check could run";
        } else if (standing.isDone()) {
            return isFinished() ? "the lab is done" : "all is green";
        }
        return standing.step().map(step -> "step " + step.number() + " is open").orElse("the moment is open");
    }

    @Override
    public Optional<String> refusal(int key, Findings found, LocalDateTime now) {
        return switch (key) {
            case 'n' -> refusalToGoOn();
            case 'h' -> Optional.of(showsQuickTests(found) && !quick.needsWork() ? "No task is open or failing."
                : "There's no hint for this one. Press c to see if the chapter helps.").filter(any -> hints().isEmpty());
            case 'a' -> Optional.of("No worked answer to show now. For our code: " + LearnerContext.type("solution", lab.lab()))
                .filter(any -> answers().isEmpty());
            case 'f' -> Optional.of("This step folds nothing away. Press s to read it.");
            case 'm' -> Optional.of(report.isFromOutside() ? "The moment comes once all steps are green."
                : "The moment comes once a step is green.").filter(any -> !offersMoment(found));
            default -> Optional.empty();
        };
    }

    private Optional<String> refusalToGoOn() {
        if (context.isNewcomer()) {
            return Optional.of(NextStep.INVITATION);
        }
        if (!isFinished()) {
            return Optional.of("This lab isn't done yet. To start another: " + LearnerContext.type("start", "NN"));
        }
        var next = NextStep.of(context);
        return next.lab().isPresent() ? Optional.empty() : Optional.of(next.summary());
    }

    // ---- pages ----

    @Override
    public Optional<Page> pageFor(int key, Findings found, Optional<Page> open, Window window) {
        return switch (key) {
            case 'h' -> hints().map(hints -> WatchPages.nextHint(hints, open));
            case 'a' -> answers();
            case 's', 't', 'c' -> Optional.of(chapter(key != 'c'));
            case 'f' -> standing.step().flatMap(step -> WatchPages.folds(lab, List.of(step.number())));
            case 'r' -> Optional.of(report(found, window));
            default -> Optional.empty();
        };
    }

    private Optional<Page> answers() {
        return WatchPages.reasoning(solved(), context.course()).or(() -> WatchPages.folds(lab, standing.report().greenSteps()));
    }

    private Optional<Hints> hints() {
        return standing.step().map(step -> Hints.ofStep(context, lab, step)).filter(hints -> !hints.all().isEmpty());
    }

    private Page chapter(boolean atStep) {
        var step = standing.step().filter(open -> atStep || !standing.isDone()).map(LabFile.Step::number).orElse(0);
        var holding = standing.holding();
        var chapter = Chapter.withoutRules(lab, each -> holding.contains(Standing.green(each)));
        var must = step == 0 ? "" : standing.next().map(CheckResult::broken).orElse("");
        return WatchPages.chapter(lab, chapter, step, must, atStep);
    }

    private Page report(Findings found, Window window) {
        var lines = new ArrayList<>(quick.hasRun() ? quick.report().lines() : List.<String>of());
        if (found.stage() == Stage.NOT_JUDGED) {
            lines.addAll(found.remarks());
        } else if (!quick.hasRun() || hasReport(found)) {
            lines.addAll(WatchPages.linesOf(report, lab.home(), window));
            lines.addAll(differences);
        }
        return WatchPages.report(lines, LearnerContext.type("check", lab.lab()));
    }
}
