package brokerfromscratch.lab.explore;

import brokerfromscratch.lab.ChildProcess;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.check.Layers;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.LearnerCode;
import brokerfromscratch.lab.course.Progress;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Starts a program of the testkit that runs the same scenario on two brokers. */
@Command(name = "compare", description = {
    "Runs the same scenario on your broker and on Apache Kafka, and compares responses, files and times.",
    "Differences are marked. If Apache Kafka is missing, the command offers to download it.",
    "Example: ./lab compare 02"})
public final class CompareCommand implements Callable<Integer> {
    private static final int SECONDS = 180;

    @Parameters(arity = "0..1", paramLabel = "NN",
        description = "The lab whose scenario to run, for example 02 (default: the current one).")
    private String typed;

    @Option(names = "--reference", description = "Use the finished broker without your code.")
    private boolean reference;

    @Mixin
    private WhichKafka kafka = new WhichKafka();

    @Override
    public Integer call() throws IOException, InterruptedException {
        var repository = Repository.ofThisCommand();
        var terminal = Terminal.ofThisProcess();
        var lab = Course.of(repository).labOrCurrent(typed, Progress.of(repository)).layerFor("compare");
        lab.file();                                             // fails if the lab is only planned
        var broker = reference ? finished(repository, terminal) : mine(repository, terminal);
        var libs = kafka.libs(repository, terminal);
        terminal.say("It is compared with Apache Kafka %s.%n", libs.version());
        var options = List.of("-Dorg.slf4j.simpleLogger.defaultLogLevel=off", broker, "-Dapache.kafka.libs=" + libs.folder());
        return ChildProcess.run(ChildProcess.java(ChildProcess.joined(Layers.classPath(repository)), options,
            "brokerfromscratch.testkit.compare.Comparison",
            List.of(lab.lab(), terminal.encoding().name(), terminal.showsBlocks() ? "blocks" : "ascii")),
            SECONDS, "the comparison did not finish within " + SECONDS + " s, so it was stopped");
    }

    private static String finished(Repository repository, Terminal terminal) {
        terminal.say("The column \"yours\" shows the finished broker.");
        return "-Dmini-broker.jar=" + repository.brokerJar();
    }

    private static String mine(Repository repository, Terminal terminal) {
        return "-Dbroker.classpath=" + ChildProcess.joined(LearnerCode.classPath(repository, line -> terminal.say("%s", line)));
    }
}
