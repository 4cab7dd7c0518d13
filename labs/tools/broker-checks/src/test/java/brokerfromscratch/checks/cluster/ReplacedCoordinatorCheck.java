package brokerfromscratch.checks.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.checks.TransactionRequests;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import minibroker.group.CoordinatorTopic;
import minibroker.simulator.SeededRuns;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;
import org.apache.kafka.common.requests.JoinGroupResponse;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A coordinator that is cut off from the other brokers doesn't learn that it was replaced, so it keeps its old state. */
@Tag("long")
@DisplayName("A coordinator that only clients can reach")
class ReplacedCoordinatorCheck {

    private static final String GROUP = "readers";
    private static final String INSTANCE = "reader-1";
    /** A program that continued at such offsets would repeat the transactions that the new coordinator has committed. */
    @Test
    @DisplayName("does not answer a request for stable offsets with its old ones")
    void noOldOffsets() {
        SeededRuns.of("labs/tools/broker-checks", ReplacedCoordinatorCheck.class).check(3, run -> {
            var cluster = SimulatedCluster.idle(run);
            var counter = new TransactionalCounter(cluster, List.of(SimulatedCluster.PARTITION), 2, run.random());
            cluster.clients.loop().submit(counter::start);
            cluster.simulation.runUntil(() -> !counter.acknowledged.isEmpty(), 60_000);
            counter.stop();
            cluster.simulation.runFor(25_000);                                 // an open transaction times out
            var old = coordinator(cluster, "__consumer_offsets", counter.name);
            var request = TransactionRequests.of(counter.name).fetchOffset(SimulatedCluster.PARTITION);
            assertThat(askOnce(cluster, old, 7, request)).as("while it is the coordinator").hasValue(Errors.NONE);

            cluster.replace(old);

            assertThat(askOnce(cluster, old, 7, request)).as("after it was replaced").isNotEqualTo(Optional.of(Errors.NONE));
        });
    }

    /** With transaction version 1, the requests that end two transactions of a producer are the same. */
    @ParameterizedTest(name = "commit: {0}")
    @ValueSource(booleans = {true, false})
    @DisplayName("does not take the end of a later transaction for a repetition of the last one that it knows")
    void noOldResult(boolean commit) {
        SeededRuns.of("labs/tools/broker-checks", ReplacedCoordinatorCheck.class).check(1, run -> {
            var cluster = SimulatedCluster.idle(run);
            var unstarted = TransactionRequests.of("counter");
            askUntilDone(cluster, 3, unstarted.find(CoordinatorType.TRANSACTION));
            var producer = unstarted.after(askUntilDone(cluster, 4, unstarted.init(60_000)));
            askUntilDone(cluster, 3, producer.add(SimulatedCluster.PARTITION, 3));
            askUntilDone(cluster, 3, producer.end(commit));
            var old = coordinator(cluster, "__transaction_state", producer.name());
            assertThat(askOnce(cluster, old, 3, producer.end(commit))).as("a real repetition").hasValue(Errors.NONE);

            cluster.replace(old);
            var next = coordinator(cluster, "__transaction_state", producer.name());
            assertThat(askOnce(cluster, next, 3, producer.add(SimulatedCluster.PARTITION, 3)))
                    .as("the next transaction begins").hasValue(Errors.NONE);

            assertThat(askOnce(cluster, old, 3, producer.end(commit))).as("the old coordinator")
                    .isNotEqualTo(Optional.of(Errors.NONE));
            assertThat(askOnce(cluster, next, 3, producer.end(commit))).as("the new coordinator").hasValue(Errors.NONE);
        });
    }

    @Test
    @DisplayName("gives a member neither offsets, nor its old assignment, nor a reason to give up, but answers its heartbeats")
    void noOldGroup() {
        SeededRuns.of("labs/tools/broker-checks", ReplacedCoordinatorCheck.class).check(1, run -> {
            var cluster = SimulatedCluster.idle(run);
            var joined = ((JoinGroupResponse) askUntilDone(cluster, 9, join())).data();
            var sync = new SyncGroupRequestData().setGroupId(GROUP).setGroupInstanceId(INSTANCE).setMemberId(joined.memberId())
                    .setGenerationId(joined.generationId());
            askUntilDone(cluster, 4, sync);
            var old = coordinator(cluster, "__consumer_offsets", GROUP);
            var offsets = new OffsetFetchRequestData().setGroupId(GROUP).setTopics(null);
            var restarted = heartbeat("restarted", joined.generationId());
            assertThat(askOnce(cluster, old, 7, offsets)).hasValue(Errors.NONE);
            assertThat(askOnce(cluster, old, 4, restarted)).hasValue(Errors.FENCED_INSTANCE_ID);

            cluster.replace(old);

            assertThat(askOnce(cluster, old, 4, heartbeat(joined.memberId(), joined.generationId()))).hasValue(Errors.NONE);
            assertThat(askOnce(cluster, old, 7, offsets)).as("offsets").hasValue(Errors.NOT_COORDINATOR);
            assertThat(askOnce(cluster, old, 4, sync)).as("the assignment").hasValue(Errors.NOT_COORDINATOR);
            assertThat(askOnce(cluster, old, 4, restarted)).as("a static member's successor").hasValue(Errors.NOT_COORDINATOR);
        });
    }

    @Test
    @DisplayName("doesn't fence a producer that its successor has started")
    void fencesNoProducer() {
        SeededRuns.of("labs/tools/broker-checks", ReplacedCoordinatorCheck.class).check(1, run -> {
            var cluster = SimulatedCluster.idle(run);
            var unstarted = TransactionRequests.of("counter");
            askUntilDone(cluster, 3, unstarted.find(CoordinatorType.TRANSACTION));
            var first = unstarted.after(askUntilDone(cluster, 4, unstarted.init(60_000)));
            var old = coordinator(cluster, "__transaction_state", first.name());

            cluster.replace(old);
            var next = coordinator(cluster, "__transaction_state", first.name());
            var second = unstarted.after(cluster.askOnce(next, 4, unstarted.init(60_000)).orElseThrow());

            assertThat(askOnce(cluster, old, 3, second.add(SimulatedCluster.PARTITION, 3))).hasValue(Errors.NOT_COORDINATOR);
            assertThat(askOnce(cluster, next, 3, first.add(SimulatedCluster.PARTITION, 3))).hasValue(Errors.PRODUCER_FENCED);
        });
    }

    private static JoinGroupRequestData join() {
        var request = new JoinGroupRequestData().setGroupId(GROUP).setGroupInstanceId(INSTANCE)
                .setProtocolType("consumer").setSessionTimeoutMs(120_000).setRebalanceTimeoutMs(1_000);
        request.protocols().add(new JoinGroupRequestProtocol().setName("range"));
        return request;
    }

    private static HeartbeatRequestData heartbeat(String memberId, int generation) {
        return new HeartbeatRequestData().setGroupId(GROUP).setGroupInstanceId(INSTANCE).setMemberId(memberId)
                .setGenerationId(generation);
    }

    private static ClusterNode coordinator(SimulatedCluster cluster, String topic, String key) {
        var partitions = cluster.nodes.get(0).broker().image().topic(topic).orElseThrow().partitions().size();
        var partition = cluster.newest(topic, CoordinatorTopic.partitionFor(key, partitions)).orElseThrow();
        return cluster.nodes.get(partition.leader() - 1);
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
        return cluster.askOnce(broker, version, request).map(TransactionRequests::errorOf);
    }
}
