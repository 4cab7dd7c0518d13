package brokerfromscratch.checks.cluster;

import brokerfromscratch.checks.ShareRequests;
import brokerfromscratch.testkit.SimClient;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import minibroker.simulator.SeededRuns.Run;
import org.apache.kafka.common.protocol.ApiKeys;

/** Changes the topic of a queue at random, while jobs are written to it. The workers of a new partition come late. */
final class QueueOperator {
    private static final int WORKERS_PER_PARTITION = 2;
    private static final int MOST_PARTITIONS = 3;

    private final Run run;
    private final SimulatedQueue queue;
    private final SimulatedCluster cluster;
    private final QueueWarnings warnings;
    private final Map<ShareRequests, QueuePromises> promises = new LinkedHashMap<>();
    private final List<SimulatedWorker> workers = new ArrayList<>();
    private final Map<Integer, SimClient> producers = new TreeMap<>();          // by broker
    private boolean hasEnded;

    QueueOperator(Run run, SimulatedQueue queue, QueueWarnings warnings) {
        this.run = run;
        this.queue = queue;
        this.cluster = queue.cluster;
        this.warnings = warnings;
        queue.join();
        cluster.clients.loop().submit(this::write);
    }

    /** Does one thing, although faults may still be going on. */
    void next() {
        awaitPartition(0);
        var action = run.random().nextInt(6);
        if (action == 0) {
            say("creates the topic again");
            queue.delete();
            queue.create(1);
        } else if (action <= 2 && partitions() < MOST_PARTITIONS) {
            say("adds a partition");
            queue.growTo(partitions() + 1);
        } else {
            electUncleanly(run.random().nextInt(partitions()));
        }
    }

    /** After a second election, the first leader is back, with records that the group has not seen, or has forgotten. */
    private void electUncleanly(int partition) {
        queue.follower(partition).machine.kill();
        for (var left = 1 + run.random().nextInt(2); left > 0; left--) {
            cluster.simulation.runFor(run.random().nextInt(12_000));
            awaitPartition(partition);
            say("elects uncleanly in partition " + partition);
            queue.replaceLeaderUncleanly(partition);
        }
        cluster.nodes.forEach(ClusterNode::bootIfDown);
    }

    private void awaitPartition(int partition) {
        queue.await("a running broker knows the partition", () -> queue.partition(partition).isPresent());
    }

    private void say(String what) {
        run.say("%6d ms  the operator %s", cluster.simulation.nowMs(), what);
    }

    int partitions() {
        return queue.topic().map(topic -> topic.partitions().size()).orElse(0);
    }

    /** Sends each job once, whatever the answer is. */
    private void write() {
        if (!hasEnded) {
            for (int partition = 0; partition < partitions(); partition++) {
                promisesOf(partition);
                producers.computeIfAbsent(queue.leader(partition).id, id -> queue.newClient(cluster.nodes.get(id - 1)))
                        .ask(ApiKeys.PRODUCE, SimulatedQueue.PRODUCE_VERSION, queue.produce(partition, 3), any -> {});
            }
            cluster.clients.loop().schedule(run.random().nextInt(600), this::write);
        }
    }

    QueuePromises promisesOf(int partition) {
        return promises.computeIfAbsent(queue.requests(partition), requests -> {
            var created = new QueuePromises(cluster.simulation, SimulatedQueue.TOPIC + "-" + partition, warnings);
            cluster.simulation.after(run.random().nextInt(5_000), () -> cluster.clients.loop().submit(() -> {
                for (int i = 0; i < WORKERS_PER_PARTITION; i++) {
                    workers.add(new SimulatedWorker("w" + workers.size(), requests, created, run, cluster));
                }
            }));
            return created;
        });
    }

    /** Ends the load, and lets the workers become reliable. */
    void end() {
        queue.await("all brokers are in sync", cluster::isInSync);
        cluster.simulation.runFor(6_000);                           // each partition gets its workers
        hasEnded = true;
        cluster.simulation.runFor(6_000);                           // and the last jobs arrive
        workers.forEach(worker -> worker.isUnreliable = false);
    }
}
