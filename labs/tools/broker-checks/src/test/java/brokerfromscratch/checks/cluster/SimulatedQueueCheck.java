package brokerfromscratch.checks.cluster;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.checks.ShareRequests;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import minibroker.simulator.SeededRuns;
import minibroker.simulator.SeededRuns.Run;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponsePartition;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AlterShareGroupOffsetsResponse;
import org.apache.kafka.common.requests.DescribeShareGroupOffsetsResponse;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@link SimulatedWorker}s share partitions, while leaders, coordinators and the network fail at random. */
@Tag("long")
@DisplayName("A share group on three brokers in virtual time")
class SimulatedQueueCheck {
    private static final int SEEDS = 2;
    private static final int FAULTS = 15;
    private static final int WORKERS = 4;
    private static final int SETTLING_MS = 300_000;

    private interface Scenario {
        void run(Run run, SimulatedCluster cluster, QueueWarnings warnings);
    }

    @Test
    @DisplayName("gets each record until it is finished, with one lock at a time, and never after a confirmed acceptance")
    void keepsItsPromises() {
        check((run, cluster, warnings) -> {
            var promises = new QueuePromises(cluster.simulation, SimulatedCluster.PARTITION.toString(), warnings);
            var workers = start(run, cluster, promises);
            var requests = requests(cluster);                   // right after the faults, no broker may be ready to tell the id

            fail(run, cluster, () -> {});
            cluster.endLoad();
            workers.forEach(worker -> worker.isUnreliable = false);

            cluster.simulation.runUntil(() -> cluster.producer().orElseThrow().acknowledgedCount() == cluster.sent.size(),
                    SETTLING_MS);
            assertThat(startOffsetWithoutLag(cluster, requests)).isEqualTo(cluster.sent.size());
            promises.assertNothingIsSkipped(LongStream.range(0, cluster.sent.size()).boxed().collect(toMap(n -> n, n -> n)));
            assertThat(promises.hasSeenLastDelivery()).as("a record reaches its limit").isTrue();
        });
    }

    @Test
    @DisplayName("skips no job without a line in the log, while an operator adds partitions, recreates the topic and elects")
    void survivesAnOperator() {
        check((run, cluster, warnings) -> {
            var queue = new SimulatedQueue(cluster, 1);
            var operator = new QueueOperator(run, queue, warnings);

            fail(run, cluster, operator::next);
            operator.end();

            for (int s = 0; s < SETTLING_MS / 1_000 && queue.lags().stream().anyMatch(lag -> lag != 0); s++) {
                cluster.simulation.runFor(1_000);
            }
            assertThat(queue.lags()).hasSize(operator.partitions()).containsOnly(0L);
            IntStream.range(0, operator.partitions())
                    .forEach(partition -> operator.promisesOf(partition).assertNothingIsSkipped(queue.jobsInLog(partition)));
        });
    }

    private static void check(Scenario scenario) {
        SeededRuns.of("labs/tools/broker-checks", SimulatedQueueCheck.class).check(SEEDS, run -> {
            try (var warnings = new QueueWarnings()) {
                scenario.run(run, new SimulatedCluster(run.simulation(), run.random(), 1, node -> {
                    node.set("group.share.min.record.lock.duration.ms", "1000");
                    node.set("group.share.record.lock.duration.ms", "" + QueuePromises.LOCK_MS);
                    node.set("group.share.delivery.count.limit", "" + QueuePromises.DELIVERY_LIMIT);
                    node.set("group.share.partition.max.record.locks", "100");
                }), warnings);
            }
        });
    }

    private static void fail(Run run, SimulatedCluster cluster, Runnable afterEachThird) {
        var faults = new ClusterFaults(run, cluster);
        for (int i = 1; i <= FAULTS; i++) {
            cluster.simulation.runFor(run.random().nextInt(run.random().nextBoolean() ? 500 : 10_000));
            faults.next();
            if (i % 3 == 0) {
                afterEachThird.run();
            }
        }
        faults.end();
    }

    private static List<SimulatedWorker> start(Run run, SimulatedCluster cluster, QueuePromises promises) {
        var workers = new ArrayList<SimulatedWorker>();
        cluster.simulation.runUntil(() -> cluster.producer().isPresent(), SETTLING_MS);
        var reset = requests(cluster).reset(0);
        cluster.clients.loop().submit(() -> cluster.newClient().askUntil(ApiKeys.ALTER_SHARE_GROUP_OFFSETS, (short) 0, reset,
                AlterShareGroupOffsetsResponse.class::cast,
                response -> response.errorCounts().keySet().equals(Set.of(Errors.NONE)),
                done -> IntStream.rangeClosed(1, WORKERS).forEach(i -> workers.add(
                        new SimulatedWorker("w" + i, requests(cluster), promises, run, cluster)))));
        assertThat(cluster.simulation.runUntil(() -> !workers.isEmpty(), SETTLING_MS)).as("the group is created").isTrue();
        return workers;
    }

    private static ShareRequests requests(SimulatedCluster cluster) {
        return new ShareRequests("workers", SimulatedCluster.PARTITION.topic(), cluster.partition().orElseThrow().topicId());
    }

    /** Waits until the coordinator reports that all records are finished. */
    private static long startOffsetWithoutLag(SimulatedCluster cluster, ShareRequests requests) {
        var request = requests.describeOffsets();
        var found = new ArrayList<Long>();
        cluster.clients.loop().submit(() -> cluster.newClient().askUntil(ApiKeys.DESCRIBE_SHARE_GROUP_OFFSETS, (short) 1, request,
                DescribeShareGroupOffsetsResponse.class::cast, response -> partitions(response).anyMatch(each -> each.lag() == 0),
                response -> partitions(response).forEach(each -> found.add(each.startOffset()))));
        assertThat(cluster.simulation.runUntil(() -> !found.isEmpty(), SETTLING_MS)).as("the lag becomes 0").isTrue();
        return found.get(0);
    }

    private static Stream<DescribeShareGroupOffsetsResponsePartition> partitions(DescribeShareGroupOffsetsResponse response) {
        return response.data().groups().get(0).topics().stream().flatMap(topic -> topic.partitions().stream());
    }
}
