package brokerfromscratch.lab.demo;

import brokerfromscratch.brokers.BrokerCleanup;
import brokerfromscratch.brokers.BrokerCluster;
import brokerfromscratch.brokers.BrokerJar;
import brokerfromscratch.brokers.machine.BrokerFailure;
import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A short run of the demo on three brokers with the learner's code of all labs, to test whether all of it works together. */
public final class WholeBroker {
    private static final int LINES = Demo.FEWEST_LINES;
    private static final int SHOWN = 3;

    private final Repository repository;
    private final Terminal silent = Terminal.into(new PrintStream(OutputStream.nullOutputStream()));

    public WholeBroker(Repository repository) {
        this.repository = repository;
    }

    /** Returns what went wrong; an empty list if the cluster kept all its guarantees. */
    public List<String> problemsWith(List<Path> classPath) throws IOException, InterruptedException {
        var folder = DemoFolder.fresh(repository.demos(), ProcessHandle.current().pid());
        var cluster = BrokerCluster.ofThree(folder.resolve("data"), 0, BrokerJar.of(classPath));
        var ending = BrokerCleanup.stopping(cluster.brokers());
        try {
            var wordCount = LearnersWordCount.starter(repository, classPath);
            var outcome = new Demo(repository, cluster, wordCount, silent).run(LINES);
            var problems = new ArrayList<String>();
            outcome.findings().stream().limit(SHOWN)
                .forEach(finding -> problems.add(finding.guarantee().broken() + ": " + finding.evidence()));
            if (outcome.tooFew() > 0) {
                problems.add("%d occurrences of words were not counted".formatted(outcome.tooFew()));
            }
            if (outcome.tooMany() > 0) {
                problems.add("%d occurrences of words were counted more than once".formatted(outcome.tooMany()));
            }
            return problems;
        } catch (LabException | BrokerFailure e) {
            return List.of(e.getMessage());
        } finally {
            ending.now();
        }
    }
}
