package brokerfromscratch.checks.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.checks.TransactionRequests;
import brokerfromscratch.testkit.SimClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import minibroker.group.CoordinatorTopic;
import minibroker.simulator.SeededRuns;
import minibroker.simulator.SeededRuns.Run;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A coordinator that is cut off from the other brokers doesn't learn that it was replaced, so it keeps its old state. */
@Tag("long")
@DisplayName("A coordinator that only clients can reach")
class ReplacedCoordinatorCheck {
    /** A program that continued at such offsets would repeat the transactions that the new coordinator has committed. */
    @Test
    @DisplayName("does not answer a request for stable offsets with its old ones")
    void noOldOffsets() {
        SeededRuns.of("labs/tools/broker-checks", ReplacedCoordinatorCheck.class).check(3, run -> {
            var cluster = idleCluster(run);
            var counter = new TransactionalCounter(cluster, List.of(SimulatedCluster.PARTITION), 2, run.random());
            cluster.clients.loop().submit(counter::start);
            cluster.simulation.runUntil(() -> !counter.acknowledged.isEmpty(), 60_000);
            counter.stop();
            cluster.simulation.runFor(25_000);                                 // an open transaction times out
            var old = coordinator(cluster, "__consumer_offsets", counter.name);
            var request = TransactionRequests.of(counter.name).fetchOffset(SimulatedCluster.PARTITION);
            assertThat(askOnce(cluster, old, 7, request)).as("while it is the coordinator").hasValue(Errors.NONE);

            replace(cluster, old);

            assertThat(askOnce(cluster, old, 7, request)).as("after it was replaced").isNotEqualTo(Optional.of(Errors.NONE));
        });
    }

    /** With transaction version 1, the requests that end two transactions of a producer are the same. */
    @ParameterizedTest(name = "commit: {0}")
    @ValueSource(booleans = {true, false})
    @DisplayName("does not take the end of a later transaction for a repetition of the last one that it knows")
    void noOldResult(boolean commit) {
        SeededRuns.of("labs/tools/broker-checks", ReplacedCoordinatorCheck.class).check(1, run -> {
            var cluster = idleCluster(run);
            var unstarted = TransactionRequests.of("counter");
            askUntilDone(cluster, 3, unstarted.find(CoordinatorType.TRANSACTION));
            var producer = unstarted.after(askUntilDone(cluster, 4, unstarted.init(60_000)));
            askUntilDone(cluster, 3, producer.add(SimulatedCluster.PARTITION, 3));
            askUntilDone(cluster, 3, producer.end(commit));
            var old = coordinator(cluster, "__transaction_state", producer.name());
            assertThat(askOnce(cluster, old, 3, producer.end(commit))).as("a real repetition").hasValue(Errors.NONE);

            replace(cluster, old);
            var next = coordinator(cluster, "__transaction_state", producer.name());
            assertThat(askOnce(cluster, next, 3, producer.add(SimulatedCluster.PARTITION, 3)))
                    .as("the next transaction begins").hasValue(Errors.NONE);

            assertThat(askOnce(cluster, old, 3, producer.end(commit))).as("the old coordinator")
                    .isNotEqualTo(Optional.of(Errors.NONE));
            assertThat(askOnce(cluster, next, 3, producer.end(commit))).as("the new coordinator").hasValue(Errors.NONE);
        });
    }

    private static SimulatedCluster idleCluster(Run run) {
        var cluster = new SimulatedCluster(run.simulation(), run.random());
        cluster.endLoad();
        cluster.simulation.runUntil(cluster::isInSync, 60_000);
        return cluster;
    }

    private static ClusterNode coordinator(SimulatedCluster cluster, String topic, String key) {
        var partitions = cluster.nodes.get(0).broker().image().topic(topic).orElseThrow().partitions().size();
        var partition = cluster.newest(topic, CoordinatorTopic.partitionFor(key, partitions)).orElseThrow();
        return cluster.nodes.get(partition.leader() - 1);
    }

    private static void replace(SimulatedCluster cluster, ClusterNode old) {
        cluster.nodes.stream().filter(node -> node != old)
                .forEach(node -> cluster.simulation.network().cut(old.machine, node.machine));
        cluster.simulation.runFor(10_000);
    }

    private static AbstractResponse askUntilDone(SimulatedCluster cluster, int version, ApiMessage request) {
        var answers = new ArrayList<AbstractResponse>();
        cluster.clients.loop().submit(() -> cluster.newClient()
                .askUntil(ApiKeys.forId(request.apiKey()), (short) version, request, response -> response,
                        response -> TransactionRequests.errorOf(response) == Errors.NONE, answers::add));
        cluster.simulation.runUntil(() -> !answers.isEmpty(), 60_000);
        return answers.get(0);
    }

    /** Returns the error of the response, or empty if the request has timed out. */
    private static Optional<Errors> askOnce(SimulatedCluster cluster, ClusterNode broker, int version, ApiMessage request) {
        var answers = new ArrayList<Optional<Errors>>();
        cluster.clients.loop().submit(() -> new SimClient(cluster.clients.env(), cluster.clients.loop(), broker.address())
                .ask(ApiKeys.forId(request.apiKey()), (short) version, request,
                        received -> answers.add(received.map(TransactionRequests::errorOf))));
        cluster.simulation.runUntil(() -> !answers.isEmpty(), 60_000);
        return answers.get(0);
    }
}
