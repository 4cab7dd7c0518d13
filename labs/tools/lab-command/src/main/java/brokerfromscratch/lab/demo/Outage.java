package brokerfromscratch.lab.demo;

import brokerfromscratch.brokers.Broker;
import brokerfromscratch.brokers.BrokerCluster;
import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.NotJudged;
import brokerfromscratch.lab.Terminal;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartitionInfo;
import wordcount.WordCountApplication;

/**
 * Kills a broker on a separate thread while lines are being sent, so some requests are in flight then. A broker that works alone
 * is started again immediately, and the producer retries until then. In a cluster, the others continue without it, and it is
 * started again at the end.
 */
final class Outage {
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    private final BrokerCluster cluster;
    private final Crash crash;
    private final Sender sender;
    private final Terminal terminal;
    private final CompletableFuture<Broker> killed;

    /** Kills the broker when half of the lines are acknowledged. */
    Outage(BrokerCluster cluster, Crash crash, Sender sender, Terminal terminal) {
        this.cluster = cluster;
        this.crash = crash;
        this.sender = sender;
        this.terminal = terminal;
        this.killed = sender.halfAcknowledged().thenApplyAsync(half -> kill(), Thread.ofPlatform().daemon()::start);
    }

    private Broker kill() {
        try {
            return cluster.isReplicated() ? killLeader() : killAndStart(cluster.broker(1));
        } catch (IOException | InterruptedException | ExecutionException e) {
            throw new LabException("the broker was killed, and the cluster did not recover: " + e, e);
        }
    }

    private Broker killAndStart(Broker broker) throws IOException, InterruptedException {
        broker.kill();
        terminal.tell("SIGKILL", "the broker was killed; %s", progress());
        start(broker);
        return broker;
    }

    private void start(Broker broker) throws IOException {
        var startMs = broker.start();
        terminal.tell("restart", "same data, same port, process %d: started in %.1f s", broker.pid(), startMs / 1000.0);
    }

    private String progress() {
        return sender.acknowledgedByNumber().size() + " lines are acknowledged, "
            + sender.inFlight() + " are waiting for a response";
    }

    // ---- in a cluster ----

    /** Kills a leader, and waits until other brokers lead. */
    private Broker killLeader() throws InterruptedException, ExecutionException {
        try (var admin = adminOf(cluster)) {
            var topic = describe(admin);
            var leader = crash.kill(cluster, admin, topic);
            var killedNanos = System.nanoTime();
            terminal.tell("SIGKILL", "broker %d was killed while leading %d of the %d partitions; %s", leader,
                topic.partitions().stream().filter(partition -> isLedBy(leader, partition)).count(), topic.partitions().size(),
                progress());
            awaitAll(cluster, "other brokers lead all partitions", partition -> !isLedBy(leader, partition));
            terminal.tell("election", "%.1f s later, the other brokers lead all partitions",
                (System.nanoTime() - killedNanos) / 1e9);
            return cluster.broker(leader);
        }
    }

    /** Waits until each partition of the lines meets a condition. */
    static void awaitAll(BrokerCluster cluster, String what, Predicate<TopicPartitionInfo> condition)
            throws InterruptedException {
        var began = System.nanoTime();
        try (var admin = adminOf(cluster)) {
            while (!describe(admin).partitions().stream().allMatch(condition)) {
                if (System.nanoTime() - began > PATIENCE.toNanos()) {
                    throw new NotJudged("the demo timed out after %d s while waiting until %s"
                        .formatted(PATIENCE.toSeconds(), what));
                }
                TimeUnit.MILLISECONDS.sleep(20);
            }
        } catch (ExecutionException e) {
            throw new NotJudged("no broker answered while the demo waited until " + what, e);
        }
    }

    private static Admin adminOf(BrokerCluster cluster) {
        return Admin.create(Map.of(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, cluster.bootstrapServers()));
    }

    private static TopicDescription describe(Admin admin) throws InterruptedException, ExecutionException {
        var topic = WordCountApplication.INPUT;
        return admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic);
    }

    /** A partition without a leader counts, too. */
    private static boolean isLedBy(int broker, TopicPartitionInfo partition) {
        return partition.leader() == null || partition.leader().id() == broker;
    }

    // ---- for the sender ----

    /** Returns when clients can continue. */
    void await() {
        try {
            killed.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException known ? known : e;
        }
    }

    /** Fails immediately if the broker could not be started again. */
    void failIfFailed() {
        if (killed.isCompletedExceptionally()) {
            await();
        }
    }

    /** Starts the broker again if it is still down. */
    void end() throws IOException, InterruptedException {
        var broker = killed.join();
        if (!broker.isRunning()) {
            crash.beforeRestart(broker);
            start(broker);
            crash.afterRestart(cluster);
        }
    }
}
