package brokerfromscratch.kafkatests.run;

import static java.nio.charset.StandardCharsets.UTF_8;

import brokerfromscratch.brokers.zookeeper.ZooKeeperEnsemble;
import brokerfromscratch.kafkatests.cluster.Attempt;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.Exit;

/**
 * The command: runs the chosen tests, repeats those that fail unexpectedly, and exits with 0 if exactly the listed ones have
 * failed. Its working directory is {@code target}, because some tests create folders there.
 */
public final class KafkaTests {
    private static final Path ZOOKEEPER_JAR = Path.of("../../zookeeper-server/target/zookeeper.jar");
    private static final Path TEMPORARY = Path.of("tmp");

    private final boolean isOnApache;
    private final Report report;

    private KafkaTests(String broker) throws IOException {
        if (!List.of("ours", "apache").contains(broker)) {
            throw new IllegalArgumentException("-Dbroker must be ours or apache, not " + broker);
        }
        isOnApache = broker.equals("apache");
        report = new Report(System.out, new PrintStream("failures.log", UTF_8), isOnApache);
    }

    /** Halts the JVM, because failed tests leave threads behind. */
    public static void main(String[] arguments) {
        var console = System.out;
        var isGreen = false;
        try {
            isGreen = new KafkaTests(System.getProperty("broker")).run(System.getProperty("classes"));
        } catch (Exception | LinkageError e) {
            e.printStackTrace(console);
        }
        Runtime.getRuntime().halt(isGreen ? 0 : 1);
    }

    private boolean run(String chosen) throws Exception {
        prepare();
        var selections = chosen.isBlank() ? Files.readAllLines(Path.of("../classes.txt")) : List.of(chosen.split(","));
        var jobs = selections.stream().map(String::strip).filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .flatMap(selection -> Job.of(selection).stream()).toList();
        try (var zooKeeper = ZooKeeperEnsemble.in(TEMPORARY.toAbsolutePath(), 1, 0, ZOOKEEPER_JAR)) {
            Runtime.getRuntime().addShutdownHook(new Thread(zooKeeper::close));
            zooKeeper.start();
            runTogether(jobs, zooKeeper.connect());
            repeatAlone(report.unexpectedFailures(), zooKeeper.connect());
        }
        return report.summarize(chosen.isBlank());
    }

    private static void prepare() throws IOException {
        var outdated = ExpectedFailure.outdatedLines();
        if (!outdated.isEmpty()) {
            throw new IllegalArgumentException("expected-failures.yaml quotes lines that DIFFERENCES.md lacks: " + outdated);
        }
        Utils.delete(TEMPORARY.toFile());
        Files.createDirectories(TEMPORARY);
        ConsolePerTest.install(new PrintStream("output.log", UTF_8));
        DroppedSteps.install();
        Exit.setHaltProcedure((status, message) -> {                // Kafka's nodes halt if a test deletes their folders
            throw new AssertionError("halt " + status + ": " + message);
        });
    }

    /** Most tests spend their time waiting, so there are more threads than cores. */
    private void runTogether(List<Job> jobs, String zooKeeper) {
        var threads = Executors.newFixedThreadPool(Integer.getInteger("threads"));
        jobs.stream().map(job -> CompletableFuture.runAsync(() -> run(job, zooKeeper), threads)).toList()
                .forEach(CompletableFuture::join);
    }

    /** Some tests share static counters, or wait too briefly for a busy machine. */
    private void repeatAlone(List<Result> failures, String zooKeeper) {
        failures.forEach(failed -> run(new Job(List.of(failed.id())), zooKeeper));
    }

    /** A test that stops half of the brokers begins again with ZooKeeper, which takes the place of Kafka's own controllers. */
    private void run(Job job, String zooKeeper) {
        var again = new ArrayList<String>();
        job.run(new Attempt(isOnApache, Optional.empty()), result -> {
            if (result.stopsHalf() && !isOnApache) {
                again.add(result.id());
            } else {
                report.add(result);
            }
        });
        if (!again.isEmpty()) {
            new Job(again).run(new Attempt(false, Optional.of(zooKeeper)), report::add);
        }
    }
}
