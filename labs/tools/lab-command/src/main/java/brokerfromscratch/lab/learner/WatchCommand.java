package brokerfromscratch.lab.learner;

import brokerfromscratch.lab.Jdk;
import brokerfromscratch.lab.NotJudged;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.check.CheckEngine;
import brokerfromscratch.lab.check.OutsideRun;
import brokerfromscratch.lab.check.ReportText;
import brokerfromscratch.lab.check.ResultsFile;
import brokerfromscratch.lab.check.Watch;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.OwnBrokerLab;
import brokerfromscratch.lab.course.Paragraph;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.project.Stop;
import brokerfromscratch.lab.rules.RulesReport;
import brokerfromscratch.lab.screen.FullScreen;
import brokerfromscratch.lab.screen.QuickResult;
import brokerfromscratch.lab.tasks.Mishap;
import brokerfromscratch.lab.tasks.ProjectCheck;
import brokerfromscratch.lab.tasks.TaskHelp;
import brokerfromscratch.lab.tasks.TaskRoute;
import java.io.IOException;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "watch", description = {
    "Checks a lab immediately and then whenever you save one of its files. Ctrl-C stops it.",
    "One screen shows your task or the next requirement. Keys open a hint, the step, the chapter, the report or the moment.",
    "A folded rule appears once your code meets or breaks it, or when you press f.",
    "In labs 31 to 38, your step's quick tests run first. Task by task, it leaves out the earlier labs, and t shows the whole",
    "task. Its screen then checks over the network only after the quick tests pass, and doesn't repeat what has just passed.",
    "Once a task has passed, the key a shows our answer and our reasoning, and n gets the next task.",
    "Task by task, naming a later lab jumps there, with our answers to skipped tasks. At a terminal, it asks first.",
    "Without a terminal, it prints each report instead, and begins with the next task if yours has passed.",
    "Example: ./lab watch 02"})
public final class WatchCommand implements Callable<Integer> {
    private static final long POLL_MS = 100;

    @Parameters(index = "0", arity = "0..1", paramLabel = "NN",
        description = "The lab (default: the current one).")
    private String typed;

    @Option(names = "--command", paramLabel = "COMMAND", description = OutsideRun.HELP + " The files it names are being watched.")
    private String command;

    @Override
    public Integer call() throws IOException, InterruptedException {
        Jdk.requireCompiler();
        var context = LearnerContext.ofThisCommand();
        Optional.ofNullable(typed).or(context.progress()::current).filter(any -> command == null)
            .flatMap(name -> ProjectCheck.before(context.lab(name), context)).ifPresent(Mishap::refuse);
        var route = typed == null ? TaskRoute.current(context) : TaskRoute.through(context.lab(typed), context);
        var opening = command == null && route.isPresent() ? open(route.get(), context) : List.<String>of();
        var project = new WatchedProject(context, context.lab(typed), command);
        var next = watch(project, false, opening);
        while (next.isPresent()) {
            var lab = next.get();
            var isChosen = !lab.lab().equals(project.lab().lab());      // otherwise, the project has changed its lab or pace
            command = lab instanceof OwnBrokerLab ? command : null;
            opening = isChosen ? begin(lab, context) : List.of();
            project = new WatchedProject(context, opening.isEmpty() ? lab : context.lab(null), command);
            next = watch(project, isChosen, opening);
        }
        if (context.progress().current().equals(Optional.of(project.lab().lab()))) {
            context.terminal().say("%s", Paragraph.indented("", TaskRoute.nextStep(context).inOneLine()));
        }
        return 0;
    }

    /** Starts the lab that the key n has led to. Task by task, it returns what that has printed. */
    private List<String> begin(CourseLab lab, LearnerContext context) throws IOException {
        var route = TaskRoute.through(lab, context).filter(any -> command == null);
        if (route.isPresent()) {
            return goOn(route.get(), context);
        }
        lab.start(null, false, context);
        return List.of();
    }

    /**
     * Jumps to the lab that the learner has named, if any. At a terminal, a begun project otherwise stays at its step, because
     * the next stub could stop the broker in this step's example. Returns what it has printed.
     */
    List<String> open(TaskRoute route, LearnerContext context) throws IOException {
        var skipped = typed == null ? List.<Piece>of() : route.skippedOnWayTo((OwnBrokerLab) context.lab(typed));
        if (!skipped.isEmpty() && context.terminal().isInteractive() && !String.valueOf(context.terminal().ask(
                "Jump to lab %s, with our answers to %d tasks? [y/N]".formatted(typed, skipped.size()))).matches("(?i)y(es)?")) {
            typed = null;
        }
        if (typed != null && route.stepIn(context.lab(typed).lab()).isEmpty()) {
            return printedBy(quiet -> quiet.open((OwnBrokerLab) context.lab(typed), null, false), context);
        }
        var lacksCode = route.here().equals(Stop.BEGINNING) || context.course().ownBroker().read().isIncomplete();
        if (lacksCode || !context.terminal().isInteractive()) {
            return goOn(route, context);
        }
        if (route.canGoOn()) {
            context.progress().started(String.valueOf(route.here().lab()));     // they may come from a finished lab elsewhere
        }
        return List.of();
    }

    /** Does what {@code lab start} does, if the learner is ready for the next task. Returns what that has printed. */
    private List<String> goOn(TaskRoute route, LearnerContext context) throws IOException {
        if (!route.canGoOn()) {
            return List.of();
        }
        typed = null;
        return printedBy(quiet -> quiet.goOn(false), context);
    }

    private static List<String> printedBy(WatchedProject.Start start, LearnerContext context) throws IOException {
        var lines = WatchedProject.quietly(start, context);
        lines.forEach(line -> context.terminal().say("%s", line));
        return lines;
    }

    /** Returns the lab to watch next, if there is one. Task by task, one screen serves all eight labs. */
    private Optional<CourseLab> watch(WatchedProject project, boolean isNew, List<String> opening)
            throws IOException, InterruptedException {
        var context = project.context();
        var terminal = context.terminal();
        try (var engine = CheckEngine.open(context.repository()); var quickTests = new QuickTests(command, context)) {
            Runtime.getRuntime().addShutdownHook(new Thread(engine::abandon, "ending"));
            Runtime.getRuntime().addShutdownHook(new Thread(quickTests::close, "ending"));
            engine.keepSpare();
            var workers = new WatchWorkers(quickTests, engine, !project.isTaskByTask());
            // The session comes before the screen, because it may download or fail.
            try (var session = new WatchSession(project, workers);
                    var screen = terminal.isInteractive() ? FullScreen.open(terminal.encoding()).orElse(null) : null) {
                if (screen == null) {
                    return print(project.lab(), quickTests, project, engine, context);
                }
                session.judgeFiles(opening);
                if (isNew && !project.isTaskByTask()) {
                    session.turn('c', screen.window());
                }
                return draw(session, workers, screen);
            } finally {
                workers.finish();
            }
        }
    }

    /** Draws after each event, and once a second for the clock in the status line. */
    private static Optional<CourseLab> draw(WatchSession session, WatchWorkers workers, FullScreen screen) throws IOException {
        while (session.ending().isEmpty()) {
            var window = screen.window();
            var drawnAt = LocalDateTime.now();
            screen.show(session.state().lines(window, drawnAt));
            var isCurrent = true;
            while (isCurrent && !session.turn(screen.key(POLL_MS), window)) {
                workers.rethrowFailure();
                var hasTicked = session.state().latest().isRunning() && LocalDateTime.now().getSecond() != drawnAt.getSecond();
                isCurrent = !hasTicked && window.equals(screen.window());
            }
        }
        return session.ending().get().nextLab();
    }

    /** Prints each report. It returns only if Git or {@code lab start} has taken the project on to another lab. */
    private Optional<CourseLab> print(CourseLab lab, QuickTests quickTests, WatchedProject project, CheckEngine engine,
            LearnerContext context) throws InterruptedException {
        var terminal = context.terminal();
        var route = TaskRoute.through(lab, context).filter(each -> command == null && each.stepIn(lab.lab()).isPresent());
        var live = new LiveProgress(context, lab, true) {
            @Override
            public boolean wantsChecks() {
                var mishap = project.look();
                mishap.ifPresent(found -> terminal.say("%n%s  Nothing was tested%n%s", now(), found.text()));
                if (mishap.isPresent() || project.hasChangedLab()) {
                    return false;
                }
                var report = Optional.of(quickTests.run(lab)).filter(QuickResult::hasRun).map(QuickResult::report)
                    .filter(RulesReport::compiles);             // the checks print a compile error
                report.ifPresent(quick -> {
                    terminal.say("%n%s  The quick tests", now());
                    quick.lines().forEach(line -> terminal.say("%s", line));
                    TaskHelp.whereToReadOn(TaskHelp.solvedIn(quick, context.course().ownBroker().read())).forEach(terminal::say);
                    route.filter(each -> each.canGoOn() || quick.exitCode() == 0)
                        .flatMap(each -> each.canGoOn() ? each.advice() : each.example().inWords()).ifPresent(terminal::say);
                });
                return report.filter(quickTests::saysAll).isEmpty();
            }
        };
        var watch = new Watch(engine, () -> project.job(lab), live, result -> show(result, lab, live, terminal));
        terminal.say("Checking %s whenever you save. In a second terminal: %s. Ctrl-C stops this.", lab.folder(),
            route.isPresent() ? LearnerContext.type("hint") : LearnerContext.type("hint", lab.lab()));
        while (!project.hasChangedLab()) {
            next(watch, terminal);
        }
        context.progress().started(project.lab().lab());
        terminal.say("%nYour project is now at step %s.", context.course().ownBroker().read().position().step());
        return Optional.of(project.lab());
    }

    private static void next(Watch watch, Terminal terminal) throws InterruptedException {
        try {
            watch.next();
        } catch (NotJudged e) {
            terminal.say("%n%s  %s", now(), e.getMessage());
        }
    }

    private void show(Watch.Result result, CourseLab lab, LiveProgress live, Terminal terminal) {
        var report = result.report();
        if (result.isComplete()) {
            ResultsFile.write(report, lab.home().resolve("target/lab"));
        } else {
            terminal.say("");
            ReportText.beforeMoment(report, lab.home(), terminal.showsBlocks()).forEach(line -> terminal.say("%s", line));
            terminal.say("%s  All core steps are green, %s after the change. Running the moment ...", now(), seconds(result));
            return;
        }
        terminal.say("");
        terminal.say("%s  %s after the change", now(), seconds(result));
        live.sayReport(report, lab.sourceRoot(), false, false);
        live.conclude(report, report.isAllGreen());
    }

    private static String now() {
        return LocalTime.now().format(DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT));
    }

    private static String seconds(Watch.Result result) {
        return String.format(Locale.ROOT, "%.2f s", result.seconds());
    }
}
