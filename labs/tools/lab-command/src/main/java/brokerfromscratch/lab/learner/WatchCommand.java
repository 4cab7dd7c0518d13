package brokerfromscratch.lab.learner;

import brokerfromscratch.lab.NotJudged;
import brokerfromscratch.lab.OperatingSystem;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.check.CheckEngine;
import brokerfromscratch.lab.check.OutsideRun;
import brokerfromscratch.lab.check.ReportText;
import brokerfromscratch.lab.check.ResultsFile;
import brokerfromscratch.lab.check.Watch;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.course.Progress;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "watch", description = {
    "Checks a lab now, and again whenever you save one of its files. Ctrl-C stops it.",
    "Example: ./lab watch 02"})
public final class WatchCommand implements Callable<Integer> {
    @Parameters(index = "0", arity = "0..1", paramLabel = "NN",
        description = "The lab (default: the current one).")
    private String typed;

    @Option(names = "--command", paramLabel = "COMMAND", description = OutsideRun.HELP + " The files that it names are watched.")
    private String command;

    @Override
    public Integer call() throws InterruptedException {
        var repository = Repository.ofThisCommand();
        var terminal = Terminal.ofThisProcess();
        try (var engine = CheckEngine.open(repository)) {
            Runtime.getRuntime().addShutdownHook(new Thread(engine::abandon, "ending"));
            engine.keepSpare();
            var lab = Course.of(repository).labOrCurrent(typed, Progress.of(repository));
            var watch = new Watch(engine, () -> lab.check(command, false, false),
                new StepByStep(Progress.of(repository), terminal), result -> show(result, lab, repository, terminal));
            terminal.say("Checking %s whenever you save. In a second terminal: %s hint %s. Ctrl-C stops this.", lab.folder(),
                OperatingSystem.labCommand(), lab.lab());
            while (true) {
                next(watch, terminal);
            }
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
        ProgressUpdate.in(Progress.of(repository), report, terminal);
    }

    private static String now() {
        return LocalTime.now().format(DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT));
    }

    private static String seconds(Watch.Result result) {
        return String.format(Locale.ROOT, "%.2f s", result.seconds());
    }
}
