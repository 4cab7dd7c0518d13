package brokerfromscratch.lab.learner;

import brokerfromscratch.brokers.ConnectJars;
import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.WrongUse;
import brokerfromscratch.lab.check.CheckEngine;
import brokerfromscratch.lab.check.CheckJob;
import brokerfromscratch.lab.check.CheckResult;
import brokerfromscratch.lab.check.LabReport;
import brokerfromscratch.lab.check.LearnerCode;
import brokerfromscratch.lab.check.Problem;
import brokerfromscratch.lab.check.ReportText;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.explore.LabProgram;
import brokerfromscratch.lab.marks.MarkedLayer;
import brokerfromscratch.lab.marks.OpenTodo;
import brokerfromscratch.lab.marks.OwnBrokerSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "moment", description = {
    "Runs the moment at the end of a lab: an unmodified Kafka client uses a complete broker with your code.",
    "It works from the first green step on: the finished code completes yours. Example: lab moment 02"})
public final class MomentCommand extends LearnerCommand {
    private static final int CLUSTER_SECONDS = 1_800;
    private static final String COMPLETED = "target/lab/completed";
    private static final String WITH_MIRROR_MAKER = "WithMirrorMaker";

    @Parameters(index = "0", arity = "0..1", paramLabel = "NN",
        description = "The lab (default: the current one).")
    private String typed;

    @Option(names = "--cluster", description = "Lab 26: use the cluster that kubectl points to, in a namespace of its own.")
    private boolean cluster;

    @Option(names = "--mirror-maker", description = "Lab 29: use Apache's MirrorMaker 2, which is downloaded at its first use.")
    private boolean mirrorMaker;

    @Option(names = "--finished", description = "Use the finished code of the lab, not yours. Your progress does not change.")
    private boolean finished;

    @Override
    int at(LearnerContext context) throws IOException, InterruptedException {
        var lab = context.existingLab(typed);
        if (mirrorMaker && !Files.exists(lab.program(WITH_MIRROR_MAKER))) {
            throw new WrongUse("only lab 29 has a moment with --mirror-maker");
        }
        if (finished) {
            return withFinishedCode(lab, context);
        }
        if (lab.isOwnBroker() && !cluster) {                // only `lab check` finishes such a lab, with the evenings before
            var report = run(lab, lab.home().resolve("src/main/java"), context);
            return report.problem() != null ? tell(report, lab, context) : report.isMomentRed() ? 1 : 0;
        }
        var mine = LearnerCode.ofThisEdition(context.repository(), lab);
        mine.requireAny();
        mine.inWords().forEach(line -> context.terminal().say("%s", Paragraph.indented("", line)));
        context.terminal().say("");
        if (cluster) {
            return onCluster(lab, mine, context);
        }
        if (mirrorMaker) {
            return withMirrorMaker(LabProgram.withLayer(mine.writeTo(lab.home().resolve(COMPLETED)), context.repository(),
                "moment-" + lab.lab(), lab.programs()), lab, context);
        }
        return tell(run(lab, mine.writeTo(lab.home().resolve(COMPLETED)), context), lab, context);
    }

    private int withFinishedCode(CourseLab lab, LearnerContext context) throws IOException, InterruptedException {
        if (cluster) {
            throw new WrongUse("--cluster runs your manifests, and --finished does not: choose one of them");
        }
        if (mirrorMaker) {
            return withMirrorMaker(LabProgram.compile(context.repository(), "moment-" + lab.lab(), lab.programs()), lab, context);
        }
        var report = run(lab, lab.isOwnBroker() ? OwnBrokerSource.after(lab).writeTo(lab.home().resolve(COMPLETED))
            : lab.solution().resolve("src/main/java"), context);
        if (report.problem() != null) {
            throw new LabException(String.join(System.lineSeparator(), report.problem().lines()));
        }
        return report.isMomentRed() ? 1 : 0;
    }

    private static LabReport run(CourseLab lab, Path sources, LearnerContext context) throws IOException {
        var job = CheckJob.of(lab).withSources(sources).withOnly(momentClasses(lab)).withMoment(CheckJob.When.ALWAYS);
        context.terminal().say("%s%n", Paragraph.indented("", job.lab().moment()));
        try (var engine = CheckEngine.open(context.repository())) {
            return engine.check(job, check -> show(check, lab, context));
        }
    }

    private static int onCluster(CourseLab lab, LearnerCode mine, LearnerContext context)
            throws IOException, InterruptedException {
        if (!Files.exists(lab.program("OnCluster"))) {
            throw new WrongUse("only lab 26 has a moment with --cluster");
        }
        return LabProgram.withLayer(mine.writeTo(lab.home().resolve(COMPLETED)), context.repository(), "break-" + lab.lab(),
            lab.programs()).run("kubernetes.OnCluster", CLUSTER_SECONDS);
    }

    /** The download comes first, so that its failure is a message of this command. */
    private static int withMirrorMaker(LabProgram program, CourseLab lab, LearnerContext context)
            throws IOException, InterruptedException {
        ConnectJars.require();
        return program.with("-Dlab.root=" + context.repository().root())
            .run(lab.packageName() + "." + WITH_MIRROR_MAKER, CLUSTER_SECONDS);
    }

    private static Set<String> momentClasses(CourseLab lab) {
        var classes = MarkedLayer.sourceFiles(lab.programs().resolve(lab.isOwnBroker() ? lab.packageOfChecks() : "")).stream()
            .filter(file -> OpenTodo.linesOf(file).stream().anyMatch(line -> line.startsWith("@Moment")))
            .map(Path::getFileName).map(name -> name.toString().replace(".java", "")).collect(Collectors.toSet());
        if (classes.isEmpty()) {
            throw new LabException("lab " + lab.folder() + " has no moment yet: none of its checks is a @Moment");
        }
        return classes;
    }

    private static void show(CheckResult check, CourseLab lab, LearnerContext context) {
        check.output().forEach(line -> context.terminal().say("%s", line));
        if (check.unshown() > 0) {
            context.terminal().say("... and %d more characters", check.unshown());
        }
        if (check.passed()) {
            context.terminal().say("ok      %s", check.title());
        } else {
            ReportText.failure(check, lab.file(), lab.home()).forEach(line -> context.terminal().say("%s", line));
        }
    }

    /** Names the learner's file instead of the copy that was compiled. */
    private static LabReport inLearnersFiles(LabReport report) {
        var lines = report.problem().lines().stream()
            .map(line -> line.replace(Path.of(COMPLETED).toString(), Path.of("src/main/java").toString())).toList();
        return new LabReport(report.lab(), new Problem(report.problem().kind(), lines), report.checks(), report.seconds());
    }

    private static int tell(LabReport report, CourseLab place, LearnerContext context) {
        if (report.problem() != null) {
            ReportText.of(inLearnersFiles(report), place.home(), false, true, context.terminal().showsBlocks())
                .forEach(line -> context.terminal().say("%s", line));
            return 1;
        }
        var lab = report.lab();
        var isComplete = context.progress().lab(lab.lab()).isCoreGreen(lab);
        if (isComplete) {
            context.progress().momentChecked(lab, report.isMomentGreen());
        }
        context.terminal().say("");
        context.terminal().say("%s", report.isMomentGreen() ? new NextStep(context).inOneLine()
            : "To see which steps are green: " + LearnerContext.type("check", lab.lab()));
        return report.isMomentGreen() ? 0 : 1;
    }
}
