package brokerfromscratch.lab.demo;

import brokerfromscratch.brokers.Broker;
import brokerfromscratch.brokers.BrokerCluster;
import brokerfromscratch.brokers.Link;
import brokerfromscratch.brokers.Listener;
import brokerfromscratch.lab.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicDescription;
import wordcount.WordCountApplication;

/**
 * The crash of the finale, which gives each lab of the short route something to do. The controller dies after it has stored a
 * batch and before the producer has the response, and it comes back with a torn file. Only the producer uses the links.
 */
final class WorstCrash implements Crash {
    static final Listener LINKED = Listener.REMOTE;
    private static final int TORN_BYTES = 50;
    private static final int RESPONSE_SECONDS = 10;     // none comes if no more lines go to this broker
    private static final int CHOICE_SECONDS = 60;

    private final Terminal terminal;
    private final CountDownLatch victimChosen = new CountDownLatch(1);
    private final CountDownLatch responseLost = new CountDownLatch(1);
    private volatile int victim;
    private volatile Instant killed = Instant.MAX;
    private volatile Instant restarted = Instant.MAX;

    /** Times that have not come are {@link Instant#MAX}. */
    record Times(int victim, Instant killed, Instant restarted) {}

    WorstCrash(Terminal terminal) {
        this.terminal = terminal;
    }

    Times times() {
        return new Times(victim, killed, restarted);
    }

    /** Loses the responses of the chosen broker until it is started again. */
    Link.Tap tap(int brokerId) {
        return new Link.Tap() {
            @Override
            public void passToClient(byte[] bytes, Link.Lane lane) throws InterruptedException {
                if (brokerId == victim && restarted.equals(Instant.MAX)) {
                    responseLost.countDown();
                } else {
                    lane.pass(bytes, Duration.ZERO);
                }
            }
        };
    }

    @Override
    public String addressesForProducer(BrokerCluster cluster) {
        return cluster.addresses(LINKED);
    }

    /** Otherwise, on a busy computer, all lines could be acknowledged before a response is lost. */
    @Override
    public void beforeSecondHalf() throws InterruptedException {
        victimChosen.await(CHOICE_SECONDS, TimeUnit.SECONDS);
    }

    @Override
    public int kill(BrokerCluster cluster, Admin admin, TopicDescription topic) throws InterruptedException, ExecutionException {
        victim = admin.describeMetadataQuorum().quorumInfo().get().leaderId();
        victimChosen.countDown();
        var isLost = responseLost.await(RESPONSE_SECONDS, TimeUnit.SECONDS);
        killed = Instant.now();
        cluster.broker(victim).kill();
        terminal.tell("controller", "is broker %d%s", victim, isLost ? "; we drop its last response to the producer" : "");
        return victim;
    }

    /** Adds zeros to a log, because a disk can leave them after a power failure. */
    @Override
    public void beforeRestart(Broker broker) throws IOException {
        var log = lastSegment(broker.data().resolve(WordCountApplication.INPUT + "-0"));
        Files.write(log, new byte[TORN_BYTES], StandardOpenOption.APPEND);
        terminal.tell("torn tail", "we add %d bytes to one of its files, as a power failure could", TORN_BYTES);
        restarted = Instant.now();
    }

    private static Path lastSegment(Path partition) throws IOException {
        try (var files = Files.list(partition)) {
            return files.filter(file -> file.toString().endsWith(".log")).max(Path::compareTo).orElseThrow();
        }
    }

    @Override
    public void afterRestart(BrokerCluster cluster) throws InterruptedException {
        Outage.awaitAll(cluster, "broker %d is in sync again".formatted(victim),
            partition -> partition.isr().size() == BrokerCluster.THREE);
        terminal.tell("in sync", "broker %d has copied what it missed", victim);
    }
}
