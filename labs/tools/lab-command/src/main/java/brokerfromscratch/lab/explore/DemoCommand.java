package brokerfromscratch.lab.explore;

import brokerfromscratch.brokers.Broker;
import brokerfromscratch.brokers.BrokerCleanup;
import brokerfromscratch.brokers.BrokerCluster;
import brokerfromscratch.brokers.BrokerJar;
import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.course.LearnerCode;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.demo.Demo;
import brokerfromscratch.lab.demo.DemoFolder;
import brokerfromscratch.lab.demo.DemoReport;
import brokerfromscratch.lab.demo.Finale;
import brokerfromscratch.lab.demo.LearnersWordCount;
import brokerfromscratch.lab.demo.SpeedTrials;
import brokerfromscratch.lab.demo.WordCountRun;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

@Command(name = "demo", description = {
    "Uses Kafka Streams to count the words in this repository's text and kills a broker halfway through.",
    "Fails if an acknowledged line is lost, duplicated or out of order, or if any word count is wrong."})
public final class DemoCommand implements Callable<Integer> {
    /** Each group of the demo has one member, so it need not wait three seconds for others. */
    private static final Map<String, String> NO_WAIT_FOR_MEMBERS = Map.of("group.initial.rebalance.delay.ms", "0");

    @Spec
    private CommandSpec spec;

    @Option(names = "--keep", description = "Leave the broker running and show how to connect to it.")
    private boolean keep;

    @Option(names = "--brokers", paramLabel = "N", defaultValue = "1",
        description = "The number of brokers: 1, or 3 for a cluster whose leader is killed (default: ${DEFAULT-VALUE}).")
    private int brokers;

    @Option(names = "--mine",
        description = "Use your code for the green steps and the finished code for everything else. With --brokers 3, "
            + "this is the finale: the controller is killed, and you see what your methods did.")
    private boolean mine;

    @Option(names = "--lines", paramLabel = "N", defaultValue = "20000",
        description = "How many lines to send (default: ${DEFAULT-VALUE}).")
    private int count;

    @Option(names = "--speed", description = "Skip the word count and measure what makes Kafka fast on this machine: "
        + "appending, the page cache, sendfile, batches and compression.")
    private boolean speed;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (speed && spec.commandLine().getParseResult().matchedOptions().size() > 1) {
            throw new ParameterException(spec.commandLine(), "--speed takes no other option");
        }
        if (count < Demo.FEWEST_LINES) {
            throw new ParameterException(spec.commandLine(), "--lines must be at least " + Demo.FEWEST_LINES
                + ", so that the broker can be killed halfway, but was " + count);
        }
        if (brokers != 1 && brokers != BrokerCluster.THREE) {
            throw new ParameterException(spec.commandLine(), "--brokers must be 1 or 3, but was " + brokers);
        }
        var repository = Repository.ofThisCommand();
        repository.requireBrokerJar();
        var terminal = Terminal.ofThisProcess();
        if (mine && brokers > 1) {
            return Finale.run(LearnerContext.at(repository, terminal), count, keep);
        }
        var classPath = mine ? LearnerCode.classPath(repository, line -> terminal.say("%s", line)) : List.<Path>of();
        var folder = DemoFolder.fresh(repository.demos(), ProcessHandle.current().pid());
        var command = mine ? BrokerJar.of(classPath) : BrokerJar.of(repository.brokerJar());
        var cluster = brokers == 1 ? BrokerCluster.of(new Broker(folder, command, NO_WAIT_FOR_MEMBERS))
            : BrokerCluster.ofThree(folder.resolve("data"), 0, command);
        var ending = BrokerCleanup.stopping(cluster.brokers());
        if (speed) {
            return measure(cluster, folder, ending, terminal);
        }
        WordCountRun.Starter wordCount = mine ? LearnersWordCount.starter(repository, classPath) : WordCountRun::inThisProcess;
        return demonstrate(repository, cluster, wordCount, ending, terminal);
    }

    private static int measure(BrokerCluster cluster, Path folder, BrokerCleanup ending, Terminal terminal)
            throws IOException, InterruptedException {
        terminal.say("Each line measures with and without one idea. Other programs skew the figures.");
        terminal.say("");
        try {
            cluster.start();
            SpeedTrials.run(folder, cluster.bootstrapServers(), terminal);
        } finally {
            ending.now();
            Folders.deleteIfPossible(folder);
        }
        return 0;
    }

    private int demonstrate(Repository repository, BrokerCluster cluster, WordCountRun.Starter wordCount, BrokerCleanup ending,
            Terminal terminal) throws IOException, InterruptedException {
        var began = System.nanoTime();
        terminal.say("Kafka Streams counts the words in %d lines of text from this repository. Halfway through, "
                + "%s is killed.", count,
            brokers == 1 ? "the broker" : "the leader");
        terminal.say("");
        var outcome = new Demo(repository, cluster, wordCount, terminal).run(count);
        if (keep) {
            ending.cancel();
        } else {
            ending.now();
        }
        new DemoReport(repository, cluster, mine, terminal).tell(outcome, keep, (System.nanoTime() - began) / 1e9);
        return outcome.exitCode();
    }
}
