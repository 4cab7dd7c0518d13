package brokerfromscratch.lab.learner;

import brokerfromscratch.lab.Jdk;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.check.CheckEngine;
import brokerfromscratch.lab.check.OutsideRun;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.OwnBrokerLab;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.project.Stop;
import brokerfromscratch.lab.screen.FullScreen;
import brokerfromscratch.lab.screen.Window;
import brokerfromscratch.lab.tasks.Mishap;
import brokerfromscratch.lab.tasks.NextStep;
import brokerfromscratch.lab.tasks.ProjectCheck;
import brokerfromscratch.lab.tasks.TaskRoute;
import java.io.IOException;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "watch", description = {
    "Checks a lab immediately and then whenever you save one of its files. Ctrl-C stops it.",
    "One screen shows your task, with the verdict below it. Keys open a hint, the step, the chapter, the report or the moment.",
    "A step's folded rules appear once it has passed, or when you press f.",
    "In labs 31 to 38, your step's quick tests run first. Task by task, it leaves out the earlier labs, and t shows the whole",
    "task. Its screen then checks over the network only after the quick tests pass, and doesn't repeat what has just passed.",
    "Once a task has passed, the key a shows our answer and our reasoning, and n gets the next task.",
    "Task by task, naming a later lab jumps there, with our answers to skipped tasks. At a terminal, it asks first.",
    "Without a terminal, it prints each report instead, and begins with the next task if yours has passed.",
    "Example: ./lab watch 02"})
public final class WatchCommand implements Callable<Integer> {
    private static final long POLL_MS = 100;
    private static final Window NO_WINDOW = new Window(0, 0, false);

    @Parameters(index = "0", arity = "0..1", paramLabel = "NN",
        description = "The lab (default: the current one).")
    private String typed;

    @Option(names = "--command", paramLabel = "COMMAND", description = OutsideRun.HELP + " The files it names are being watched.")
    private String command;

    private record Drawn(Window window, int second) {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        Jdk.requireCompiler();
        var context = LearnerContext.ofThisCommand();
        Optional.ofNullable(typed).or(context.progress()::current).filter(any -> command == null)
            .flatMap(name -> ProjectCheck.before(context.lab(name), context)).ifPresent(Mishap::refuse);
        var route = typed == null ? TaskRoute.current(context) : TaskRoute.through(context.lab(typed), context);
        var opening = command == null && route.isPresent() ? open(route.get(), context) : List.<Terminal.Said>of();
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
        sayNextStep(project.lab(), context);
        return 0;
    }

    /** Watching another lab that isn't done ends like a red check of it. */
    static void sayNextStep(CourseLab watched, LearnerContext context) {
        var progress = context.progress();
        if (progress.current().equals(Optional.of(watched.lab())) || progress.lab(watched.lab()).isFinished()) {
            NextStep.of(context).lines().forEach(context.terminal()::say);
        } else {
            ProgressUpdate.sayNextStep(context, Optional.of(watched), false);
        }
    }

    /** Starts the lab that the key n has led to. Task by task, it returns what that has printed. */
    private List<Terminal.Said> begin(CourseLab lab, LearnerContext context) throws IOException {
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
    List<Terminal.Said> open(TaskRoute route, LearnerContext context) throws IOException {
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
    private List<Terminal.Said> goOn(TaskRoute route, LearnerContext context) throws IOException {
        if (!route.canGoOn()) {
            return List.of();
        }
        typed = null;
        return printedBy(quiet -> quiet.goOn(false), context);
    }

    private static List<Terminal.Said> printedBy(WatchedProject.Start start, LearnerContext context) throws IOException {
        var lines = WatchedProject.quietly(start, context);
        lines.forEach(line -> context.terminal().say("%s", line.text()));
        return lines;
    }

    /** Returns the lab to watch next, if there is one. Task by task, one session serves all eight labs. */
    private Optional<CourseLab> watch(WatchedProject project, boolean isNew, List<Terminal.Said> opening)
            throws IOException, InterruptedException {
        var context = project.context();
        var terminal = context.terminal();
        project.job(project.lab());                 // it may download or fail, and the screen would hide that
        try (var engine = CheckEngine.open(context.repository()); var quickTests = new QuickTests(command, context);
                var screen = terminal.isInteractive() ? FullScreen.open(terminal.encoding()).orElse(null) : null) {
            Runtime.getRuntime().addShutdownHook(new Thread(engine::abandon, "ending"));
            Runtime.getRuntime().addShutdownHook(new Thread(quickTests::close, "ending"));
            engine.keepSpare();
            var pipe = screen == null ? Optional.of(new WatchPipe(project)) : Optional.<WatchPipe>empty();
            var workers = new WatchWorkers(quickTests, engine, pipe.isPresent() || !project.isTaskByTask());
            try (var session = new WatchSession(project, workers, pipe)) {
                session.judgeFiles(opening);
                return loop(session, workers, screen, isNew && !project.isTaskByTask() ? 'c' : FullScreen.NONE);
            } catch (LinkageError e) {
                throw WatchWorkers.afterRebuild(e);
            } finally {
                Optional.ofNullable(screen).ifPresent(FullScreen::close);       // the workers may need a moment
                workers.finish();
            }
        }
    }

    /** A screen is drawn after each event, and once a second for the clock in its status line. A pipe prints during a turn. */
    private static Optional<CourseLab> loop(WatchSession session, WatchWorkers workers, FullScreen screenOrNull, int firstKey)
            throws IOException, InterruptedException {
        var key = firstKey;
        Drawn drawn = null;
        while (true) {
            var window = screenOrNull == null ? NO_WINDOW : screenOrNull.window();
            var hasChanged = session.turn(key, window);
            workers.rethrowFailure();
            if (session.ending().isPresent()) {
                return session.ending().get().nextLab();
            }
            var now = LocalDateTime.now();
            var due = new Drawn(window, session.state().latest().isRunning() ? now.getSecond() : 0);
            if (screenOrNull != null && (hasChanged || !due.equals(drawn))) {
                screenOrNull.show(session.state().lines(window, now));
                drawn = due;
            }
            key = nextKey(screenOrNull);
        }
    }

    /** Waits until it's time to look at the files again. Polling works on each system, and file events don't. */
    private static int nextKey(FullScreen screenOrNull) throws IOException, InterruptedException {
        if (screenOrNull != null) {
            return screenOrNull.key(POLL_MS);
        }
        Thread.sleep(POLL_MS);
        return FullScreen.NONE;
    }
}
