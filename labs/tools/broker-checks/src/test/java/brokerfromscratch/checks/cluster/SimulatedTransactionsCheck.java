package brokerfromscratch.checks.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import minibroker.simulator.SeededRuns.Run;
import minibroker.simulator.SeededRuns;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.CreateTopicsResponse;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Producers of both transaction versions share three partitions, while coordinators, leaders and controllers fail at random. */
@DisplayName("A transaction on three brokers in virtual time")
@Tag("long")
class SimulatedTransactionsCheck {
    private static final int SEEDS = 5;
    private static final int SEEDS_WITH_MOVES = 2;
    private static final int FAULTS = 12;
    private static final int SETTLING_MS = 90_000;
    private static final String TOPIC = "numbers";
    private static final List<TopicPartition> PARTITIONS =
            IntStream.range(0, 3).mapToObj(partition -> new TopicPartition(TOPIC, partition)).toList();

    @Test
    @DisplayName("becomes visible once in all its partitions, with its offsets, or not at all, and never hangs")
    void allOrNothing() {
        SeededRuns.of("labs/tools/broker-checks", SimulatedTransactionsCheck.class).check(SEEDS, run -> {
            var cluster = new SimulatedCluster(run.simulation(), run.random());
            survivesFaults(run, cluster, () -> {});
        });
    }

    @Test
    @DisplayName("does the same while its partitions and those of its coordinators are moved to other brokers")
    void whileReplicasMove() {
        SeededRuns.of("labs/tools/broker-checks", SimulatedTransactionsCheck.class).check(SEEDS_WITH_MOVES, run -> {
            var cluster = new SimulatedCluster(run.simulation(), run.random());
            survivesFaults(run, cluster, new RandomMoves(run, cluster)::end);
        });
    }

    private static void survivesFaults(Run run, SimulatedCluster cluster, Runnable afterFaults) {
        cluster.endLoad();
        var counters = Stream.of(1, 2).map(version -> new TransactionalCounter(cluster, PARTITIONS, version, run.random()))
                .toList();
        start(cluster, counters);
        var readers = new ArrayList<CommittedReader>();
        addReaders(cluster, readers);

        var faults = new ClusterFaults(run, cluster);
        for (int i = 0; i < FAULTS; i++) {
            cluster.simulation.runFor(run.random().nextInt(run.random().nextBoolean() ? 500 : 10_000));
            faults.next();
        }
        faults.end();
        afterFaults.run();
        counters.forEach(counter -> commitsAgain(cluster, counter));
        letTransactionsTimeOut(cluster, counters);
        addReaders(cluster, readers);
        cluster.simulation.runFor(5_000);

        assertThat(readers).as("no transaction hangs").hasSize(2 * PARTITIONS.size()).allMatch(CommittedReader::isAtEnd);
        counters.forEach(counter -> assertEachNumberOnce(counter, readers));
    }

    private static void start(SimulatedCluster cluster, List<TransactionalCounter> counters) {
        cluster.simulation.runUntil(() -> cluster.producer().isPresent(), SETTLING_MS);
        cluster.clients.loop().submit(() -> cluster.newClient().askUntil(ApiKeys.CREATE_TOPICS, (short) 7,
                SimulatedCluster.topic(TOPIC, PARTITIONS.size()), CreateTopicsResponse.class::cast,
                response -> response.errorCounts().containsKey(Errors.TOPIC_ALREADY_EXISTS),
                exists -> counters.forEach(TransactionalCounter::start)));
        counters.forEach(counter -> commitsAgain(cluster, counter));
    }

    private static void addReaders(SimulatedCluster cluster, List<CommittedReader> readers) {
        cluster.clients.loop().submit(() ->
                PARTITIONS.forEach(partition -> readers.add(new CommittedReader(cluster.newClient(), partition))));
    }

    private static void commitsAgain(SimulatedCluster cluster, TransactionalCounter counter) {
        var before = counter.acknowledged.size();
        assertThat(cluster.simulation.runUntil(() -> counter.acknowledged.size() > before + 1, SETTLING_MS))
                .as("%s commits while nothing fails", counter.name).isTrue();
    }

    /** A timeout counts by the coordinator's clock, so all clocks are set to a later time than any of them has shown. */
    private static void letTransactionsTimeOut(SimulatedCluster cluster, List<TransactionalCounter> counters) {
        counters.forEach(TransactionalCounter::stop);
        cluster.nodes.forEach(node -> node.machine.skewClockMs(TimeUnit.HOURS.toMillis(11)));
        cluster.simulation.runFor(25_000);
    }

    private static void assertEachNumberOnce(TransactionalCounter counter, List<CommittedReader> readers) {
        var seen = readers.stream()
                .map(reader -> reader.values.stream().filter(value -> value.startsWith(counter.name)).toList()).toList();
        var values = seen.get(0);
        assertThat(seen).as("what the readers of all partitions have seen").containsOnly(values);
        assertThat(values).containsAll(counter.acknowledged).isSubsetOf(counter.mayBeCommitted)
                .map(value -> Integer.parseInt(value.split(" ")[1]))
                .isEqualTo(IntStream.range(0, values.size()).boxed().toList());
    }
}
