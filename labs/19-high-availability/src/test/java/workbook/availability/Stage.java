package workbook.availability;

import brokerfromscratch.brokers.BrokerCluster;
import brokerfromscratch.testkit.Clients;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Everything that a fault can do to the three brokers. Each action is printed with its time.
 *
 * @param replicas the brokers: the leader of all partitions, the first follower, and a third one, which is also the controller
 * @param writers  one for each value of the setting that is tried in this cluster
 */
record Stage(BrokerCluster cluster, Clients clients, List<Integer> replicas, List<Writer> writers, long beganNanos) {
    private static final long SHORT_PAUSE_NANOS = 1_500_000_000;

    Stage(BrokerCluster cluster, Clients clients, List<Integer> replicas, List<Writer> writers) {
        this(cluster, clients, replicas, writers, System.nanoTime());
    }

    int leader() {
        return replicas.get(0);
    }

    int follower() {
        return replicas.get(1);
    }

    /** Never fails alone, because the election of another controller would take time in some runs and not in others. */
    int third() {
        return replicas.get(2);
    }

    // ---- faults ----

    /** All threads of a broker stop, but its connections stay open. */
    void pause(int broker) throws IOException {
        cluster.broker(broker).pause();
        tell(broker, "is paused: it does not answer");
    }

    /**
     * The same, until {@code count} more records are acknowledged without it. The broker is still an in-sync replica then. After
     * three seconds, the controller would remove it, and nobody could take over from the leader. So if it takes longer, because
     * the computer is busy, the pause begins again.
     */
    void pauseInSync(int broker, int count) throws Exception {
        pause(broker);
        for (var began = System.nanoTime(); !isAcknowledged(count, began); began = System.nanoTime()) {
            cluster.broker(broker).resume();
            awaitInSync(broker);
            cluster.broker(broker).pause();
        }
        tellAcknowledged(count);
    }

    private boolean isAcknowledged(int count, long began) throws InterruptedException {
        without().awaitMore(count);
        return System.nanoTime() - began < SHORT_PAUSE_NANOS;
    }

    private void awaitInSync(int broker) throws Exception {
        for (var writer : writers) {
            while (!clients.inSyncReplicas(writer.topic(), 0).contains(broker)) {
                TimeUnit.MILLISECONDS.sleep(20);
            }
        }
    }

    void resume(int broker) {
        cluster.broker(broker).resume();
        tell(broker, "continues");
    }

    void kill(int broker) throws InterruptedException {
        cluster.broker(broker).kill();
        tell(broker, "is killed");
    }

    /** Asks the broker to stop, as an operator does before an upgrade. */
    void stop(int broker) throws InterruptedException {
        tell(broker, "is asked to stop");
        cluster.broker(broker).stop(10);
    }

    void start(int broker) throws IOException {
        cluster.broker(broker).start();
        tell(broker, "is started again");
    }

    /** The broker ends, and what it has not forced to disk is gone. */
    void losePower(int broker) throws IOException, InterruptedException {
        cluster.broker(broker).kill();
        for (var writer : writers) {
            new PowerLoss(cluster.broker(broker).data(), writer.topic()).strike();
        }
        tell(broker, "loses power, and whatever was not forced to disk");
    }

    /** All three brokers lose their power at the same moment, and are started again. */
    void losePower() throws IOException, InterruptedException {
        for (var writer : writers) {
            var end = writer.rest();
            if (writer == with()) {
                awaitForced(writer.topic(), end);
            }
        }
        for (var broker : cluster.brokers()) {
            broker.kill();
        }
        for (var broker : cluster.brokers()) {
            for (var writer : writers) {
                new PowerLoss(broker.data(), writer.topic()).strike();
            }
        }
        tell("all brokers lose power, and whatever was not forced to disk");
        cluster.start();
        tell("all brokers are started again");
        writers.forEach(Writer::start);
    }

    /** The checkpoint file is a little later than the disk. */
    private void awaitForced(String topic, long endOffset) throws IOException, InterruptedException {
        for (var broker : cluster.brokers()) {
            while (new PowerLoss(broker.data(), topic).forcedOffset() < endOffset) {
                TimeUnit.MILLISECONDS.sleep(20);
            }
        }
    }

    private void tell(int broker, String what) {
        tell("broker " + broker + (broker == leader() ? ", the leader, " : " ") + what);
    }

    private void tell(String what) {
        System.out.printf("  %5.1f s  %s%n", (System.nanoTime() - beganNanos) / 1e9, what);
    }

    // ---- waiting ----

    /** Returns when {@code count} more records are acknowledged with the value that does not help. */
    void awaitAcknowledged(int count) throws InterruptedException {
        without().awaitMore(count);
        tellAcknowledged(count);
    }

    private void tellAcknowledged(int count) {
        tell("with " + without().setting() + ", " + count + " more records are acknowledged");
    }

    /** Returns when both can write again. */
    void awaitWrites() throws InterruptedException {
        for (var writer : writers) {
            writer.awaitMore(1);
        }
    }

    /** The writer with the value that does not help. */
    Writer without() {
        return writers.get(0);
    }

    /** The writer with the value that helps. */
    Writer with() {
        return writers.get(writers.size() - 1);
    }
}
