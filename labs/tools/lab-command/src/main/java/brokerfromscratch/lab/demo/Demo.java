package brokerfromscratch.lab.demo;

import brokerfromscratch.brokers.BrokerCluster;
import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.NotJudged;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.streams.StreamsConfig;
import wordcount.WordCountApplication;

/**
 * Lines of text go into a topic, a Kafka Streams application counts their words, and a broker is killed halfway. At the end no
 * acknowledged line may be missing, and the count of each word must be exact. Only stock clients are used.
 */
public final class Demo {
    /** With fewer, the broker could not be killed halfway. */
    public static final int FEWEST_LINES = 5_000;
    static final int PARTITIONS = 6;
    /** A consumer cannot close before its last fetch is answered, which takes half a second by default. */
    static final int FETCH_MAX_WAIT_MS = 100;
    private static final int QUARTERS = 4;       // progress is shown after each quarter

    private final Repository repository;
    private final BrokerCluster cluster;
    private final Crash crash;
    private final WordCountRun.Starter wordCount;
    private final Terminal terminal;

    public Demo(Repository repository, BrokerCluster cluster, WordCountRun.Starter wordCount, Terminal terminal) {
        this(repository, cluster, Crash.PLAIN, wordCount, terminal);
    }

    Demo(Repository repository, BrokerCluster cluster, Crash crash, WordCountRun.Starter wordCount, Terminal terminal) {
        this.repository = repository;
        this.cluster = cluster;
        this.crash = crash;
        this.wordCount = wordCount;
        this.terminal = terminal;
    }

    /**
     * The result at the end.
     *
     * @param read       the lines in the input topic
     * @param findings   guarantees that the broker has not kept
     * @param expected   the number of occurrences of each word in these lines
     * @param counted    the number of occurrences that the application has counted
     * @param unfinished why the application has not come to the end, if it has not
     */
    public record Outcome(List<StoredLine> read, List<Finding> findings, WordCount expected, Map<String, Long> counted,
            Optional<String> unfinished) {
        /** Occurrences of words that the application has not counted, although it has come to the end. */
        long tooFew() {
            return unfinished.isPresent() ? 0 : expected.countByWord().entrySet().stream()
                .mapToLong(entry -> Math.max(0, entry.getValue() - counted.getOrDefault(entry.getKey(), 0L))).sum();
        }

        /** Occurrences of words that the application has counted more than once. */
        long tooMany() {
            return counted.entrySet().stream()
                .mapToLong(entry -> Math.max(0, entry.getValue() - expected.countByWord().getOrDefault(entry.getKey(), 0))).sum();
        }

        boolean isBroken() {
            return !findings.isEmpty() || tooFew() > 0 || tooMany() > 0;
        }

        public int exitCode() {
            return isBroken() ? 1 : unfinished.isPresent() ? NotJudged.EXIT_CODE : 0;
        }
    }

    /** Sends {@code count} lines, kills a broker halfway, and compares. The brokers still run afterwards. */
    public Outcome run(int count) throws IOException, InterruptedException {
        startBrokers();
        createTopics();
        var texts = SourceTexts.below(repository.root());
        var lines = texts.repeatedTo(count);
        terminal.tell("texts", "%d files with %d lines, each sent about %.1f times",
            texts.linesByFile().size(), texts.size(), (double) count / texts.size());
        var stateFolder = cluster.data().resolveSibling("word-count");
        var settings = WordCountApplication.settings(cluster.bootstrapServers(), stateFolder);
        try (var application = startApplication(stateFolder);
                var progress = new WordCountProgress(cluster.bootstrapServers(),
                    settings.getProperty(StreamsConfig.APPLICATION_ID_CONFIG));
                var counts = new WordCounts(cluster.bootstrapServers(), terminal)) {
            var acknowledged = send(lines);
            var read = Reader.readAll(cluster.bootstrapServers(), WordCountApplication.INPUT, PARTITIONS);
            var expected = new WordCount();
            read.forEach(stored -> expected.add(stored.line().text()));
            var unfinished = counts.await(expected.countByWord(), application, progress);
            return new Outcome(read, Verifier.verify(lines, acknowledged, read), expected, counts.counts(), unfinished);
        }
    }

    private void startBrokers() throws IOException {
        var began = System.nanoTime();
        cluster.start();
        cluster.awaitAllBrokers();
        for (var broker : cluster.brokers()) {
            terminal.tell("broker", "process %d at %s, started in %.1f s", broker.pid(), broker.bootstrapServers(),
                (System.nanoTime() - began) / 1e9);
        }
    }

    private void createTopics() throws InterruptedException {
        try (var admin = Admin.create(Map.of(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, cluster.bootstrapServers()))) {
            var replicas = (short) cluster.brokers().size();
            admin.createTopics(List.of(new NewTopic(WordCountApplication.INPUT, PARTITIONS, replicas),
                new NewTopic(WordCountApplication.OUTPUT, 1, replicas))).all().get();
            terminal.tell("topics", "%s with %d partitions, and %s", WordCountApplication.INPUT, PARTITIONS,
                WordCountApplication.OUTPUT);
        } catch (ExecutionException e) {
            throw new LabException("the topics could not be created: " + e, e);
        }
    }

    private WordCountRun startApplication(Path stateFolder) throws IOException, InterruptedException {
        var application = wordCount.start(cluster.bootstrapServers(), stateFolder);
        terminal.tell("word count", "a Kafka Streams application with exactly_once_v2; its counts are in the state store %s",
            WordCountApplication.STORE);
        return application;
    }

    private Map<Integer, Acknowledgement> send(List<Line> lines) throws IOException, InterruptedException {
        var sendBegan = System.nanoTime();
        try (var sender = new Sender(crash.addressesForProducer(cluster), WordCountApplication.INPUT, lines.size())) {
            var outage = new Outage(cluster, crash, sender, terminal);
            sendQuarters(sender, lines, outage::failIfFailed);
            outage.await();
            sender.awaitAcknowledgements();
            terminal.tell("sent", "all %d lines are acknowledged, %.1f s after the first was sent",
                sender.acknowledgedByNumber().size(), (System.nanoTime() - sendBegan) / 1e9);
            outage.end();
            return sender.acknowledgedByNumber();
        }
    }

    private void sendQuarters(Sender sender, List<Line> lines, Runnable whileWaiting) throws InterruptedException {
        for (int quarter = 0; quarter < QUARTERS; quarter++) {
            if (quarter == QUARTERS / 2) {
                crash.beforeSecondHalf();
            }
            var end = firstOfQuarter(quarter + 1, lines.size());
            sender.send(lines.subList(firstOfQuarter(quarter, lines.size()), end), whileWaiting);
            terminal.tell("sent", "%d of %d lines", end, lines.size());
        }
    }

    private static int firstOfQuarter(int quarter, int count) {
        return (int) ((long) count * quarter / QUARTERS);
    }
}
