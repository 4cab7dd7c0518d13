package brokerfromscratch.lab.learner;

import brokerfromscratch.brokers.connect.ConnectJars;
import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.WrongUse;
import brokerfromscratch.lab.check.CheckEngine;
import brokerfromscratch.lab.check.CheckJob;
import brokerfromscratch.lab.check.CheckResult;
import brokerfromscratch.lab.check.LabReport;
import brokerfromscratch.lab.check.Problem;
import brokerfromscratch.lab.check.ReportText;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.course.LabProgram;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.Paragraph;
import brokerfromscratch.lab.marks.MarkedLayer;
import brokerfromscratch.lab.marks.OpenTodo;
import brokerfromscratch.lab.tasks.NextStep;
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
    "You can run it once a step is green: the finished code fills in the rest. Example: ./lab moment 02"})
public final class MomentCommand extends LearnerCommand {
    private static final int CLUSTER_SECONDS = 1_800;
    private static final String WITH_MIRROR_MAKER = "WithMirrorMaker";

    @Parameters(index = "0", arity = "0..1", paramLabel = "NN",
        description = "The lab (default: the current one).")
    private String typed;

    @Option(names = "--cluster", description = "Lab 26: use the cluster that kubectl points to, in a namespace of its own.")
    private boolean cluster;

    @Option(names = "--mirror-maker", description = "Lab 29: use Apache's MirrorMaker 2, which is downloaded on first use.")
    private boolean mirrorMaker;

    @Option(names = "--finished", description = "Use the lab's finished code instead of yours. Your progress doesn't change.")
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
        var mine = (cluster ? lab.layerFor("moment --cluster") : lab).learnersForMoment(context.terminal());
        if (cluster) {
            return onCluster(lab, mine, context);
        }
        if (mirrorMaker) {
            var program = LabProgram.withLayer(mine, context.repository(), "moment-" + lab.lab(), lab.programs());
            return withMirrorMaker(program, lab, context);
        }
        var report = run(lab, mine, context);
        if (report.problem() == null) {
            var exitCode = lab.afterMoment(report, context);
            if (report.isMomentGreen()) {
                NextStep.of(context).lines().forEach(context.terminal()::say);
            }
            return exitCode;
        }
        ReportText.of(inLearnersFiles(report), lab.home(), false, true, context.terminal().showsBlocks())
            .forEach(line -> context.terminal().say("%s", line));
        return 1;
    }

    private int withFinishedCode(CourseLab lab, LearnerContext context) throws IOException, InterruptedException {
        if (cluster) {
            throw new WrongUse("--cluster runs your manifests, but --finished doesn't: choose one of them");
        }
        if (mirrorMaker) {
            return withMirrorMaker(LabProgram.compile(context.repository(), "moment-" + lab.lab(), lab.programs()), lab, context);
        }
        var report = run(lab, lab.finishedForMoment(), context);
        if (report.problem() != null) {
            throw new LabException(String.join(System.lineSeparator(), report.problem().lines()));
        }
        return report.isMomentRed() ? 1 : 0;
    }

    private static LabReport run(CourseLab lab, Path sources, LearnerContext context) throws IOException {
        var job = lab.check().withSources(sources).withOnly(momentClasses(lab)).withMoment(CheckJob.When.ALWAYS);
        context.terminal().say("%s%n", Paragraph.indented("", job.lab().moment()));
        try (var engine = CheckEngine.open(context.repository())) {
            return engine.check(job, check -> show(check, job, lab, context));
        }
    }

    private static int onCluster(CourseLab lab, Path mine, LearnerContext context) throws IOException, InterruptedException {
        if (!Files.exists(lab.program("OnCluster"))) {
            throw new WrongUse("only lab 26 has a moment with --cluster");
        }
        return LabProgram.withLayer(mine, context.repository(), "break-" + lab.lab(), lab.programs())
            .run("kubernetes.OnCluster", CLUSTER_SECONDS);
    }

    /** The download comes first, so that its failure is a message of this command. */
    private static int withMirrorMaker(LabProgram program, CourseLab lab, LearnerContext context)
            throws IOException, InterruptedException {
        ConnectJars.require();
        return program.with("-Dlab.root=" + context.repository().root())
            .run(lab.packageName() + "." + WITH_MIRROR_MAKER, CLUSTER_SECONDS);
    }

    private static Set<String> momentClasses(CourseLab lab) {
        var classes = MarkedLayer.sourceFiles(lab.checks()).stream()
            .filter(file -> OpenTodo.linesOf(file).stream().anyMatch(line -> line.startsWith("@Moment")))
            .map(Path::getFileName).map(name -> name.toString().replace(".java", "")).collect(Collectors.toSet());
        if (classes.isEmpty()) {
            throw new LabException("lab " + lab.folder() + " has no moment yet: none of its checks is a @Moment");
        }
        return classes;
    }

    private static void show(CheckResult check, CheckJob job, CourseLab lab, LearnerContext context) {
        check.output().forEach(line -> context.terminal().say("%s", line));
        if (check.unshown() > 0) {
            context.terminal().say("... and %d more characters", check.unshown());
        }
        if (check.passed()) {
            context.terminal().say("ok      %s", check.title());
        } else {
            ReportText.failure(check, job.lab(), job.judge(), lab.home())
                .forEach(line -> context.terminal().say("%s", line));
        }
    }

    /** Names the learner's file instead of the copy that was compiled. */
    private static LabReport inLearnersFiles(LabReport report) {
        var lines = report.problem().lines().stream()
            .map(line -> line.replace(Path.of(CourseLab.COMPLETED).toString(), Path.of("src/main/java").toString())).toList();
        return new LabReport(report.lab(), report.judge(), new Problem(report.problem().kind(), lines), report.checks(),
            report.seconds());
    }
}
