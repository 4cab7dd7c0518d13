package brokerfromscratch.lab.explore;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.WrongUse;
import brokerfromscratch.lab.check.CheckEngine;
import brokerfromscratch.lab.check.CheckJob;
import brokerfromscratch.lab.check.ReportText;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.course.LabFile;
import brokerfromscratch.lab.course.Progress;
import brokerfromscratch.lab.marks.OwnBrokerSource;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Runs the failure at the beginning of a chapter: a program on the finished layer, into which a mistake was put. */
@Command(name = "break", description = {
    "Shows the failure at the beginning of a chapter: it runs the finished layer with one bug in it.",
    "The output is always the same. Your files do not change.",
    "In labs 31 to 38, it is our broker as it is before the lab, and ports and ids vary.",
    "Chapter 19 has several failures: lab break 19 lists them. They run on three brokers, so their numbers vary."})
public final class BreakCommand implements Callable<Integer> {
    private static final int SECONDS = 60;

    @Parameters(index = "0", arity = "0..1", paramLabel = "NN",
        description = "The lab, for example 02 (default: the current one).")
    private String typed;

    @Parameters(index = "1", arity = "0..1", paramLabel = "FAILURE",
        description = "One of the failures of chapter 19, for example acks. Without it, they are listed.")
    private String failure;

    @Override
    public Integer call() throws Exception {
        var repository = Repository.ofThisCommand();
        var course = Course.of(repository);
        var lab = course.labOrCurrent(typed, Progress.of(repository));
        if (lab.isChapterOnly()) {
            return LabProgram.compile(repository, "break-" + lab.lab(), lab.programs())
                .run(lab.packageName() + "." + CourseLab.OF_CHAPTER, failure == null ? List.of() : List.of(failure));
        }
        if (failure != null) {
            throw new WrongUse("only chapter 19 has several failures");
        }
        var file = lab.file();
        if (lab.isOwnBroker()) {
            return checkTheEveningBefore(lab);
        }
        var breaks = file.breaks();
        if (breaks == null) {
            throw new LabException("lab " + lab.folder() + " has no failure to show: its lab.yaml has no `breaks`");
        }
        var mistake = breaks.mistake() == null ? null : CataloguedMistake.named(lab, breaks.mistake());
        Terminal.ofThisProcess().say("%s", announcement(file, mistake) + System.lineSeparator());
        return run(repository, lab, breaks.main(), mistake);
    }

    /** The failure that opens labs 31 to 38 is our own broker as it is before the lab. */
    private static int checkTheEveningBefore(CourseLab lab) throws IOException {
        var terminal = Terminal.ofThisProcess();
        terminal.say("The opening failure of lab %s: its checks judge our broker as it is before this lab.%n", lab.lab());
        var work = lab.home().resolve("target/lab/break");
        var job = CheckJob.of(lab).withSources(OwnBrokerSource.before(lab).writeTo(work.resolve("sources"))).withWork(work)
            .withOutside(run -> run.untilRed(true));
        try (var engine = CheckEngine.open(lab.repository())) {
            ReportText.of(engine.check(job), lab.home(), false, true, terminal.showsBlocks()).stream()
                .takeWhile(line -> !line.startsWith("  stuck?")).forEach(line -> terminal.say("%s", line));
        }
        return 0;
    }

    static String announcement(LabFile lab, CataloguedMistake mistake) {
        var opening = "The opening failure of lab " + lab.lab() + ", " + lab.title();
        return mistake == null ? opening + "."
            : opening + ": the finished layer with a bug in " + mistake.mistake().file() + ".";
    }

    /** Runs a program of the lab on the finished layer with this mistake. Null means without one. */
    static int run(Repository repository, CourseLab lab, String main, CataloguedMistake mistake)
            throws IOException, InterruptedException {
        lab.requireDownloads();
        var layer = FaultyLayer.write(lab, mistake, repository.root().resolve("target/lab/layer-" + lab.lab()));
        return LabProgram.withLayer(layer, repository, "break-" + lab.lab(), lab.programs()).run(main, SECONDS);
    }
}
