package brokerfromscratch.lab.learner;

import brokerfromscratch.lab.check.CheckJob;
import brokerfromscratch.lab.check.CheckResult;
import brokerfromscratch.lab.check.LabReport;
import brokerfromscratch.lab.check.OutsideRun;
import brokerfromscratch.lab.check.ReportText;
import brokerfromscratch.lab.check.Watch;
import brokerfromscratch.lab.course.Chapter;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.NextStep;
import brokerfromscratch.lab.course.Paragraph;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.rules.Verdict;
import brokerfromscratch.lab.screen.FullScreen;
import brokerfromscratch.lab.screen.Line;
import brokerfromscratch.lab.screen.Page;
import brokerfromscratch.lab.screen.Standing;
import brokerfromscratch.lab.screen.WatchScreen;
import brokerfromscratch.lab.screen.Window;
import brokerfromscratch.lab.steps.LabFile;
import brokerfromscratch.lab.tasks.Mishap;
import brokerfromscratch.lab.tasks.Passed;
import brokerfromscratch.lab.tasks.TaskHelp;
import brokerfromscratch.lab.tasks.TaskRoute;
import brokerfromscratch.lab.tasks.TaskStartText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** What the screen of {@code lab watch} shows, and how results and keys change it. One thread calls all methods. */
final class WatchState {
    private static final String MOMENT = "The moment";
    private static final String REPORT = "The report";
    private static final String NOT_JUDGED = "Nothing was judged";

    /** How far the latest save has come. Results of a later phase are still those of the save before. */
    private enum Phase { OPENING, QUICK_TESTS, CHECKS, ENDED }

    private final LearnerContext context;
    private final CourseLab lab;
    private final ProgressUpdate update;
    private final Path holdingFile;         // so that a new start does not celebrate old wins
    private final List<String> ofMoment = new ArrayList<>();
    private Standing standing;
    private List<String> differences = List.of();       // from the guided way, after a failure
    private List<String> news = List.of();              // how lab has changed the project; shown until the first save
    private QuickResult quick = QuickResult.NONE;
    private Phase phase = Phase.OPENING;
    private String status = "";
    private String answer;                  // takes the place of the status until the next key or result; null for none
    private Page page;                      // null while the main screen is shown
    private Page mishap;                    // replaces the main screen until the learner has sorted it out; null for none
    private boolean isBeforeMoment;         // the next result completes the last one, and has the same wins
    private boolean isOver;
    private String nextLab;                 // null unless the learner has asked for it

    WatchState(LearnerContext context, CourseLab lab, CheckJob job) throws IOException {
        this.context = context;
        this.lab = lab;
        this.update = new ProgressUpdate(context, lab);
        this.holdingFile = Files.createDirectories(context.repository().root().resolve("target/lab"))
            .resolve("holding-" + lab.lab() + ".txt");
        var holding = new HashSet<>(Files.exists(holdingFile) ? Files.readAllLines(holdingFile) : Set.<String>of());
        job.lab().steps().stream().map(LabFile.Step::number).filter(context.progress().lab(lab.lab())::isGreen)
            .forEach(step -> holding.add(Standing.green(step)));
        this.standing = new Standing(new LabReport(job.lab(), job.judge(), null, List.of(), 0), lab.home(), holding);
    }

    List<Line> lines(Window window) {
        var shown = answer == null ? status : answer;
        if (page != null) {
            return page.lines(window, shown);
        }
        if (mishap != null) {
            return mishap.lines(window, "The tests go on as soon as you've fixed this.");
        }
        return showsTasks() ? WatchScreen.ofTasks(standing, taskText(), shown, window)
            : WatchScreen.lines(standing, differences, afterwards(), shown, window);
    }

    /** Task by task, only a red check or the end of the lab takes the place of the tasks. */
    private boolean showsTasks() {
        if (phase != Phase.ENDED) {
            return isTaskByTask() || quick.hasRun();
        }
        if (quick.needsWork()) {
            return true;                    // even if the step is green, because a client can't see every fault
        }
        if (standing.isRed() || !isTaskByTask()) {
            return false;
        }
        return !standing.isDone() || !quick.failing().isEmpty();
    }

    private boolean isTaskByTask() {
        return route().isPresent() && !isInOtherLanguage();
    }

    private boolean isInOtherLanguage() {
        return standing.report().judge() instanceof OutsideRun run && !run.command().isEmpty();
    }

    private Optional<TaskRoute> route() {
        return TaskRoute.through(lab, context);
    }

    private boolean canGoOn() {
        return route().filter(TaskRoute::canGoOn).isPresent();
    }

    private WatchScreen.TaskText taskText() {
        var step = isTaskByTask() ? context.step(lab.file(), null)
            : lab.file().step(quick.report().verdicts().get(0).task().step());
        var heading = news.isEmpty() ? List.of("Step %d: %s".formatted(step.number(), step.title())) : news;
        var verdicts = new ArrayList<>(quick.lines());
        if (!quick.report().compiles() && phase == Phase.ENDED) {
            verdicts.addAll(differences);
        }
        return new WatchScreen.TaskText(heading, afterTasks().strip(), verdicts);
    }

    private String afterTasks() {
        var hasVerdict = quick.hasRun() || phase == Phase.ENDED;
        if (!hasVerdict || !quick.report().compiles()) {
            return "";
        }
        if (phase == Phase.ENDED && standing.isDone()) {
            return notCounting() + afterwards();
        }
        return notCounting() + offerOfReasoning() + example() + (canGoOn() ? "Press n to go on." : "");
    }

    private String notCounting() {
        return quick.failing().stream().filter(Passed.of(context)::isSettled).map(Verdict::titleOf)
            .map("A green step lets you go on, but %s doesn't count until its quick tests pass.\n"::formatted)
            .collect(Collectors.joining());
    }

    private String example() {
        return route().filter(each -> each.pending().isEmpty()).flatMap(each -> each.example().inWords())
            .map(words -> NextStep.wrapped(words) + "\n").orElse("");
    }

    private String offerOfReasoning() {
        return solved().isEmpty() ? "" : "Press a for our answer and our reasoning.\n";
    }

    boolean isOver() {
        return isOver;
    }

    Optional<CourseLab> nextLab() {
        return Optional.ofNullable(nextLab).map(context::existingLab);
    }

    // ---- results ----

    void tell(String status) {
        this.status = status;
        answer = null;
    }

    /** @param printed what {@code lab} said when it brought this step */
    void beginWith(List<String> printed) {
        news = TaskStartText.forWatch(printed);
    }

    /** Begins the first run, or that of a save. It closes the pages that are about the run before. */
    void looked(Optional<Mishap> found) {
        news = phase == Phase.OPENING ? news : List.of();
        phase = Phase.QUICK_TESTS;
        mishap = found.map(each -> new Page("Nothing was tested", each.lines(), 0)).orElse(null);
        page = found.isPresent() || isOpen(REPORT) || isOpen(NOT_JUDGED) ? null : page;
    }

    /** Ends this screen, so that the command opens the lab which the project is in now. */
    void followProject() {
        nextLab = lab.lab();
        isOver = true;
    }

    void notJudged(String why) {
        if (phase == Phase.QUICK_TESTS) {
            quick = QuickResult.NONE;
        }
        status = "The checks weren't judged. Save a file to try again.";
        page = quick.needsWork() ? page : new Page(NOT_JUDGED, List.of(why), 0);
    }

    /** @param isAll true if no check follows */
    void quickTested(QuickResult result, boolean isAll) {
        var isWin = quick.needsWork() && result.hasRun() && !result.needsWork();
        page = isWin ? null : page;
        quick = result;
        phase = Phase.CHECKS;
        if (isAll) {
            tell("Tested at %s: %s. Save a file to test again.".formatted(WatchCommand.now(), quick.inWords()));
        } else if (quick.needsWork()) {
            tell("Not yet: %s. The step's check runs anyway ...".formatted(quick.inWords()));
        } else if (quick.hasRun()) {
            tell("Kafka's clients are next ...");
        }
    }

    void stepIsGreen(int step, LabReport soFar) {
        update.save(soFar);
        status = quick.needsWork() ? status : "Step %d is green. Checking ...".formatted(step);
    }

    /** A win closes the page that is open. After other results, the learner can read on. */
    void checked(Watch.Result result, List<String> fromBook) {
        differences = fromBook;
        phase = Phase.ENDED;
        var wasDone = standing.isDone();
        standing = new Standing(result.report(), lab.home(), isBeforeMoment ? standing.before() : standing.holding());
        standing = isTaskByTask() ? standing.withoutWins() : standing;      // there, the win is a task that passes
        isBeforeMoment = !result.isComplete();
        update.save(result.report());
        status = result.isComplete() ? "Checked at %s: %s. Save a file to check again.".formatted(WatchCommand.now(), verdict())
            : result.report().isOwnMomentGreen() ? "The earlier labs' checks are running ..." : "The moment is running ...";
        var hasFinished = standing.isDone() && !wasDone;
        var outdatesPage = standing.isWin() || hasFinished || isOpen(REPORT);
        if (outdatesPage && !showsTasks()) {
            page = null;
        }
        try {
            Files.write(holdingFile, standing.holding());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String verdict() {
        if (quick.needsWork()) {
            return quick.inWords();
        } else if (standing.report().problem() != null) {
            return "no check could run";
        } else if (isTaskByTask() && standing.isRed()) {
            return "a check fails";
        } else if (!quick.failing().isEmpty()) {
            return "an earlier task fails";
        } else if (standing.isDone()) {
            return context.progress().lab(lab.lab()).isFinished() ? "the lab is done" : "all is green";
        }
        return standing.step().filter(step -> !canGoOn()).map(step -> "step " + step.number() + " is open")
            .orElse(canGoOn() ? "press n to go on" : "the moment is open");
    }

    void momentPrints(String line) {
        ofMoment.add(line);
        if (isOpen(MOMENT)) {
            page = new Page(page.title(), ofMoment, ofMoment.size());
        }
    }

    private boolean isOpen(String title) {
        return page != null && page.title().startsWith(title);
    }

    // ---- keys ----

    void press(int key, Window window, MomentProcess moment) throws IOException {
        answer = key == FullScreen.NONE ? answer : null;
        switch (key) {
            case 'h' -> hint();
            case 'a' -> reasoning();
            case 's' -> chapter(true);
            case 'c' -> chapter(false);
            case 'r' -> report(window);
            case 'm' -> moment(moment, window);
            case 'n' -> next();
            case FullScreen.CTRL_C -> isOver = true;
            case 'q' -> {
                isOver = page == null;
                page = null;
            }
            case '\r', '\n', FullScreen.ESCAPE -> {
                standing = page == null ? standing.withoutWins() : standing;
                page = null;
            }
            default -> page = page == null ? null : scrolled(key, window);
        }
    }

    private Page scrolled(int key, Window window) {
        return switch (key) {
            case FullScreen.DOWN, 'j' -> page.scrolledBy(1, window);
            case FullScreen.UP, 'k' -> page.scrolledBy(-1, window);
            case FullScreen.PAGE_DOWN, ' ' -> page.turned(1, window);
            case FullScreen.PAGE_UP, 'b' -> page.turned(-1, window);
            default -> page;
        };
    }

    /** Task by task, the step is that of the task, even if an earlier one was never checked. */
    private Optional<LabFile.Step> step() {
        var isAtTask = showsTasks() && route().isPresent();
        return isAtTask ? Optional.of(context.step(lab.file(), null)) : standing.step();
    }

    /** Shows the next hint below those that were shown before. A task's answer comes only while its announcement is open. */
    private void hint() {
        var hints = route().flatMap(route -> route.help().choose(Optional.of(quick.report()))
                .or(() -> quick.failing().stream().findFirst()))
            .map(task -> Hints.ofTask(context, task)).or(() -> step().map(step -> Hints.ofStep(context, lab, step))
                .filter(ofStep -> ofStep.task() == null || !showsTasks()))
            .filter(found -> !found.all().isEmpty()).orElse(null);
        if (hints == null) {
            answer = showsTasks() && !quick.needsWork() ? "No task is open or failing."
                : "There's no hint for this one. Press c to see if the chapter helps.";
            return;
        }
        var shown = hints.reveal(isOpen(hints.title()) ? hints.shown() + 1 : Math.min(hints.shown() + 1, hints.harmless()));
        var text = new ArrayList<String>();
        var newest = 0;
        for (int i = 0; i < shown; i++) {
            newest = text.size();
            text.add(hints.heading(i));
            text.addAll(paragraphs(hints.all().get(i)));
            text.add("");
        }
        text.addAll(hints.whatIsLeft("press h"));
        page = new Page(hints.title(), text, newest);
    }

    /** Returns the text for a window of any width: each paragraph is one line, unless it was arranged by hand. */
    private static List<String> paragraphs(LabFile.Hint hint) {
        var isArranged = hint.level() == LabFile.Level.code || hint.text().contains("\n ");
        var text = isArranged ? hint.text() : hint.text().replaceAll("(?<=.)\n(?=.)", " ");
        return Paragraph.asWritten("  ", text).lines().toList();
    }

    /** Shows what the chapter has folded away below each task that has passed. */
    private void reasoning() {
        var text = new ArrayList<String>();
        for (var task : solved()) {
            text.addAll(List.of(Verdict.titleOf(task), "", Paragraph.asWritten("  ", TaskHelp.answerTo(task)), ""));
            text.addAll(Chapter.foldOf(context.course().ownBrokerLab(task.lab()), task, "answer"));
            text.add("");
        }
        page = text.isEmpty() ? page : new Page("Our answer, and why", text, 0);
    }

    private List<Piece> solved() {
        return quick.hasRun() ? TaskHelp.solvedIn(quick.report(), context.course().ownBroker().read()) : List.of();
    }

    /** Opens the chapter at the step, or where the reading for that step begins. After the last one, that is the moment. */
    void chapter(boolean atStep) {
        var chapter = Chapter.of(lab);
        var step = step().filter(open -> atStep || !standing.isDone()).map(LabFile.Step::number).orElse(0);
        var section = chapter.sectionOf(step, step == 0 ? "" : standing.next().map(CheckResult::broken).orElse(""));
        page = new Page("The chapter. With pictures: " + LearnerContext.type("book", lab.lab()), chapter.lines(),
            atStep ? section : chapter.readingFor(section));
    }

    private void report(Window window) {
        var lines = new ArrayList<>(news);
        lines.addAll(quick.hasRun() ? quick.report().lines() : List.of());
        if (!quick.hasRun() || phase == Phase.ENDED) {
            lines.addAll(ReportText.inWidth(standing.report(), lab.home(), window.symbols(), window.width() - 1));
            lines.addAll(differences);
        }
        var command = route().isPresent() ? LearnerContext.type("check") : LearnerContext.type("check", lab.lab());
        page = new Page(REPORT + ". To copy from it: " + command, lines, 0);
    }

    /** {@code lab moment} cannot start a program in another language, but the report has its moment. */
    private void moment(MomentProcess moment, Window window) throws IOException {
        if (isInOtherLanguage()) {
            report(window);
            return;
        }
        if (moment.start()) {
            ofMoment.clear();
        }
        page = new Page(MOMENT + ". To copy from it: " + LearnerContext.type("moment", lab.lab()),
            ofMoment.isEmpty() ? List.of("Starting ...") : ofMoment, 0);
    }

    private void next() {
        if (mishap != null) {
            page = null;
            return;
        }
        route().ifPresent(any -> TaskRoute.followProject(context));     // a pull may have finished the lab
        var advice = route().flatMap(TaskRoute::advice);
        if (advice.isPresent()) {
            isOver = canGoOn();
            nextLab = isOver ? lab.lab() : null;
            answer = !route().get().pending().isEmpty() ? "Not yet. To take our answer instead: "
                + LearnerContext.type("start --ours") : standing.isDone() ? advice.get() : "The lab's checks have to pass first.";
            return;
        }
        var isFinished = context.progress().lab(lab.lab()).isFinished();
        nextLab = context.course().next(lab.lab(), context.progress()).filter(next -> isFinished).orElse(null);
        isOver = nextLab != null;
        answer = isFinished ? "No labs are left on this route." : "This lab isn't done yet. To start another: "
            + LearnerContext.type("start", "NN");
    }

    private String afterwards() {
        if (!standing.isDone()) {
            return "";
        }
        var next = route().isPresent() ? Optional.of("your next task").filter(any -> canGoOn())
            : context.course().next(lab.lab(), context.progress()).map(number -> "lab " + context.lab(number).folder());
        return offerOfReasoning() + example() + next.map("Press c for the end of the chapter, and n for %s."::formatted)
            .orElseGet(() -> TaskRoute.nextStep(context).inOneLine())
            + (context.progress().lab(lab.lab()).isFinished() ? "" : "\n" + TaskRoute.NOT_DONE_YET);
    }
}
