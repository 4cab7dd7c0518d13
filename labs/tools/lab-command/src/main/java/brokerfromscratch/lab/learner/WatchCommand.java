package brokerfromscratch.lab.learner;

import static java.nio.charset.StandardCharsets.UTF_8;

import brokerfromscratch.lab.NotJudged;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.check.CheckEngine;
import brokerfromscratch.lab.check.CheckJob;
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
import brokerfromscratch.lab.tasks.Mishap;
import brokerfromscratch.lab.tasks.ProjectCheck;
import brokerfromscratch.lab.tasks.TaskHelp;
import brokerfromscratch.lab.tasks.TaskRoute;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "watch", description = {
    "Checks a lab immediately and then whenever you save one of its files. Ctrl-C stops it.",
    "One screen shows the next requirement. Press a key for a hint, the step, the chapter, the report or the moment.",
    "In labs 31 to 38, your step's quick tests run first. Task by task, it leaves out the earlier labs.",
    "Once a task has passed, the key a shows our answer and our reasoning, and n gets the next task.",
    "Task by task, naming a later lab jumps there, with our answers to skipped tasks. At a terminal, it asks first.",
    "Without a terminal, it prints each report instead, and begins with the next task if yours has passed.",
    "Example: ./lab watch 02"})
public final class WatchCommand implements Callable<Integer> {
    @Parameters(index = "0", arity = "0..1", paramLabel = "NN",
        description = "The lab (default: the current one).")
    private String typed;

    @Option(names = "--command", paramLabel = "COMMAND", description = OutsideRun.HELP + " The files it names are being watched.")
    private String command;

    @Override
    public Integer call() throws IOException, InterruptedException {
        var context = LearnerContext.ofThisCommand();
        Optional.ofNullable(typed).or(context.progress()::current).filter(any -> command == null)
            .flatMap(name -> ProjectCheck.before(context.lab(name), context)).ifPresent(Mishap::refuse);
        var route = typed == null ? TaskRoute.current(context) : TaskRoute.through(context.lab(typed), context);
        var opening = command == null && route.isPresent() ? open(route.get(), context) : List.<String>of();
        var lab = Optional.of(context.lab(typed));
        for (var isNew = false; lab.isPresent(); isNew = true) {
            var project = new WatchedProject(context, lab.get(),
                TaskRoute.through(lab.get(), context).filter(any -> command == null));
            try (var engine = CheckEngine.open(context.repository())) {
                Runtime.getRuntime().addShutdownHook(new Thread(engine::abandon, "ending"));
                engine.keepSpare();
                lab = watch(lab.get(), isNew, opening, project, engine, context);
            }
            if (lab.isPresent() && command == null && TaskRoute.through(lab.get(), context).isPresent()) {
                typed = null;
                var onward = TaskRoute.through(lab.get(), context).get();
                opening = project.hasChangedLab() ? follow(onward, context) : goOn(onward, context);
                lab = Optional.of(context.lab(null));
            }
        }
        return 0;
    }

    /** The project has moved without this command, so it changes no file. Returns what it has printed. */
    private static List<String> follow(TaskRoute route, LearnerContext context) {
        context.progress().started(String.valueOf(route.here().lab()));
        var line = "Your project is now at step %s.".formatted(route.here());
        context.terminal().say("%n%s", line);
        return List.of(line);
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
    List<String> goOn(TaskRoute route, LearnerContext context) throws IOException {
        if (!route.canGoOn()) {
            return List.of();
        }
        typed = null;
        return printedBy(quiet -> quiet.goOn(false), context);
    }

    private interface Start {
        void runOn(TaskRoute route) throws IOException;
    }

    private static List<String> printedBy(Start start, LearnerContext context) throws IOException {
        var printed = new ByteArrayOutputStream();
        var silent = LearnerContext.at(context.repository(), Terminal.into(new PrintStream(printed, true, UTF_8)));
        start.runOn(TaskRoute.through(context.course().ownBrokerLabs().get(0), silent).orElseThrow());
        var lines = printed.toString(UTF_8).lines().toList();
        lines.forEach(line -> context.terminal().say("%s", line));
        return lines;
    }

    /** Returns the lab that the learner wants next. Task by task, that can be the same one. */
    private Optional<CourseLab> watch(CourseLab lab, boolean isNew, List<String> opening, WatchedProject project,
            CheckEngine engine, LearnerContext context) throws IOException, InterruptedException {
        command = lab instanceof OwnBrokerLab || !isNew ? command : null;
        var route = TaskRoute.through(lab, context).filter(any -> command == null);
        if (isNew && route.isEmpty()) {
            lab.start(null, false, context);
        }
        Supplier<CheckJob> jobs = () -> route.flatMap(each -> each.lastCheckableStep(lab))
            .map(step -> lab.check().withOnly(Set.of(CheckJob.step(step))).withMoment(CheckJob.When.NEVER))
            .orElseGet(() -> route.isPresent() ? TaskRoute.alone(lab.check(null, false, false))
                : lab.check(command, false, false));
        var state = new WatchState(context, lab, jobs.get());       // before the screen, because it may download or fail
        var terminal = context.terminal();
        var screen = terminal.isInteractive() ? FullScreen.open(terminal.encoding()) : Optional.<FullScreen>empty();
        try (var quickTests = new QuickTests(lab, command, context)) {
            Runtime.getRuntime().addShutdownHook(new Thread(quickTests::close, "ending"));
            if (screen.isEmpty()) {
                return print(lab, jobs, quickTests, project, engine, context);
            }
            try (var open = screen.get()) {
                if (route.isPresent()) {
                    state.beginWith(opening);
                } else if (isNew) {
                    state.chapter(false);
                }
                new WatchSession(engine, lab, state, quickTests, project).run(open, jobs);
            }
        }
        if (state.nextLab().isEmpty() && context.progress().current().equals(Optional.of(lab.lab()))) {
            terminal.say("%s", Paragraph.indented("", TaskRoute.nextStep(context).inOneLine()));
        }
        return state.nextLab();
    }

    /** Prints each report. It returns only if Git or {@code lab start} has taken the project on to another lab. */
    private Optional<CourseLab> print(CourseLab lab, Supplier<CheckJob> jobs, QuickTests quickTests, WatchedProject project,
            CheckEngine engine, LearnerContext context) throws InterruptedException {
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
                var report = Optional.of(quickTests.run()).filter(QuickResult::hasRun).map(QuickResult::report)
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
        var watch = new Watch(engine, jobs, live, result -> show(result, lab, live, terminal));
        terminal.say("Checking %s whenever you save. In a second terminal: %s. Ctrl-C stops this.", lab.folder(),
            route.isPresent() ? LearnerContext.type("hint") : LearnerContext.type("hint", lab.lab()));
        while (!project.hasChangedLab()) {
            next(watch, terminal);
        }
        return Optional.of(lab);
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

    static String now() {
        return LocalTime.now().format(DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT));
    }

    private static String seconds(Watch.Result result) {
        return String.format(Locale.ROOT, "%.2f s", result.seconds());
    }
}
