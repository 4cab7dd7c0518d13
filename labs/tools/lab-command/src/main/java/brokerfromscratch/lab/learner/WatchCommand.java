package brokerfromscratch.lab.learner;

import brokerfromscratch.lab.NotJudged;
import brokerfromscratch.lab.OperatingSystem;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.check.CheckEngine;
import brokerfromscratch.lab.check.CheckJob;
import brokerfromscratch.lab.check.OutsideRun;
import brokerfromscratch.lab.check.ReportText;
import brokerfromscratch.lab.check.ResultsFile;
import brokerfromscratch.lab.check.Watch;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.NextStep;
import brokerfromscratch.lab.course.OwnBrokerLab;
import brokerfromscratch.lab.course.Paragraph;
import brokerfromscratch.lab.course.Progress;
import brokerfromscratch.lab.screen.FullScreen;
import java.io.IOException;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "watch", description = {
    "Checks a lab now, and again whenever you save one of its files. Ctrl-C stops it.",
    "One screen shows the next requirement. Its keys give hints, the step's text, the chapter, the report and the moment.",
    "Without a terminal, it prints each report instead. Example: ./lab watch 02"})
public final class WatchCommand implements Callable<Integer> {
    @Parameters(index = "0", arity = "0..1", paramLabel = "NN",
        description = "The lab (default: the current one).")
    private String typed;

    @Option(names = "--command", paramLabel = "COMMAND", description = OutsideRun.HELP + " The files that it names are watched.")
    private String command;

    @Override
    public Integer call() throws IOException, InterruptedException {
        var context = LearnerContext.ofThisCommand();
        var first = context.lab(typed);
        for (var lab = Optional.of(first); lab.isPresent();) {
            try (var engine = CheckEngine.open(context.repository())) {
                Runtime.getRuntime().addShutdownHook(new Thread(engine::abandon, "ending"));
                engine.keepSpare();
                lab = watch(lab.get(), lab.get() != first, engine, context);
            }
        }
        return 0;
    }

    /** Returns the lab that the learner wants next. */
    private Optional<CourseLab> watch(CourseLab lab, boolean isNew, CheckEngine engine, LearnerContext context)
            throws IOException, InterruptedException {
        if (isNew) {
            command = lab instanceof OwnBrokerLab ? command : null;
            lab.start(null, false, context);
        }
        Supplier<CheckJob> jobs = () -> lab.check(command, false, false);
        var state = new WatchState(context, lab, jobs.get());       // before the screen, because it may download or fail
        var terminal = context.terminal();
        var screen = terminal.isInteractive() ? FullScreen.open(terminal.encoding()) : Optional.<FullScreen>empty();
        if (screen.isEmpty()) {
            print(lab, jobs, engine, context.repository(), terminal);
        }
        try (var open = screen.orElseThrow()) {
            if (isNew) {
                state.chapter(false);
            }
            new WatchSession(engine, lab, state).run(open, jobs);
        }
        if (state.nextLab().isEmpty() && context.progress().current().equals(Optional.of(lab.lab()))) {
            terminal.say("%s", Paragraph.indented("", new NextStep(context).inOneLine()));
        }
        return state.nextLab();
    }

    /** Prints each report, until the process is ended. */
    private void print(CourseLab lab, Supplier<CheckJob> jobs, CheckEngine engine, Repository repository, Terminal terminal)
            throws InterruptedException {
        var watch = new Watch(engine, jobs, new LiveProgress(Progress.of(repository), terminal),
            result -> show(result, lab, repository, terminal));
        terminal.say("Checking %s whenever you save. In a second terminal: %s hint %s. Ctrl-C stops this.", lab.folder(),
            OperatingSystem.labCommand(), lab.lab());
        while (true) {
            next(watch, terminal);
        }
    }

    private static void next(Watch watch, Terminal terminal) throws InterruptedException {
        try {
            watch.next();
        } catch (NotJudged e) {
            terminal.say("%n%s  %s", now(), e.getMessage());
        }
    }

    private void show(Watch.Result result, CourseLab lab, Repository repository, Terminal terminal) {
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
        ReportText.of(report, lab.home(), false, false, terminal.showsBlocks()).forEach(line -> terminal.say("%s", line));
        lab.differences(lab.sourceRoot(), report).forEach(line -> terminal.say("%s", line));
        ProgressUpdate.in(Progress.of(repository), report, terminal);
    }

    static String now() {
        return LocalTime.now().format(DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT));
    }

    private static String seconds(Watch.Result result) {
        return String.format(Locale.ROOT, "%.2f s", result.seconds());
    }
}
