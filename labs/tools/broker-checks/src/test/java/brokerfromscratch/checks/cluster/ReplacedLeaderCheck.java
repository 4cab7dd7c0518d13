package brokerfromscratch.checks.cluster;

import static brokerfromscratch.checks.TransactionRequests.errorOf;
import static org.apache.kafka.common.requests.ListOffsetsRequest.EARLIEST_TIMESTAMP;
import static org.apache.kafka.common.requests.ListOffsetsRequest.LATEST_TIMESTAMP;
import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.checks.TransactionRequests;
import brokerfromscratch.testkit.SimReader;
import java.util.List;
import java.util.SplittableRandom;
import minibroker.simulator.SeededRuns;
import minibroker.simulator.Simulation;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderPartition;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A leader that is cut off from the other brokers doesn't learn that it was replaced, and lacks the newest records. */
@DisplayName("A leader that only clients can reach")
class ReplacedLeaderCheck {

    private static final SeededRuns RUNS = SeededRuns.of("labs/tools/broker-checks", ReplacedLeaderCheck.class);

    @Test
    @DisplayName("misleads neither a producer nor a consumer that have forgotten its successor")
    void clientsBootstrapAgain() {
        RUNS.check(1, run -> {
            var cluster = new SimulatedCluster(run.simulation(), run.random());
            var promises = new ClusterPromises(cluster);
            cluster.simulation.runUntil(cluster::isInSync, 60_000);
            cluster.endCommits();

            cluster.cutFromPeers(cluster.leader());
            for (int i = 0; i < 8; i++) {
                cluster.run(4_000, promises::check);
                cluster.bootstrapAgain();
            }

            new ClusterFaults(run, cluster).end();
            cluster.endLoad();
            promises.everythingIsInSyncAgain(60_000);
            promises.acknowledgedRecordsAreThere();
            promises.consumersSeeTheSame();
        });
    }

    @Test
    @DisplayName("still serves reads, but reports the end of its log only while it's current")
    void onlyReads() {
        RUNS.check(1, run -> {
            var cluster = SimulatedCluster.idle(run);
            var old = cluster.leader();
            var tooFar = SimReader.request(SimulatedCluster.PARTITION, 1_000_000);
            var laterEpoch = endOfEpoch(1_000);
            assertThat(cluster.askOnce(old, 12, tooFar).map(TransactionRequests::errorOf)).hasValue(Errors.OFFSET_OUT_OF_RANGE);
            assertThat(cluster.askOnce(old, 4, laterEpoch).map(TransactionRequests::errorOf)).hasValue(Errors.NONE);

            cluster.replace(old);

            assertThat(List.of(cluster.askOnce(old, 12, tooFar), cluster.askOnce(old, 4, laterEpoch))).allSatisfy(answer ->
                    assertThat(answer.map(TransactionRequests::errorOf)).hasValue(Errors.NOT_LEADER_OR_FOLLOWER));
            var beforeStart = cluster.askOnce(old, 12, SimReader.request(SimulatedCluster.PARTITION, -1));
            assertThat(beforeStart.map(TransactionRequests::errorOf)).hasValue(Errors.OFFSET_OUT_OF_RANGE);
            var read = cluster.askOnce(old, 12, SimReader.request(SimulatedCluster.PARTITION, 0));
            assertThat(read.map(TransactionRequests::errorOf)).hasValue(Errors.NONE);
        });
    }

    @Test
    @DisplayName("reports the end of an ordinary topic, but not that of a compacted one, from which a table could be restored")
    void ends() {
        for (var policy : List.of("delete", "compact")) {
            var queue = new SimulatedQueue(new SimulatedCluster(new Simulation(1), new SplittableRandom(1), 1, _ -> {}), 1);
            queue.delete();
            queue.create(1, "cleanup.policy=" + policy);
            queue.write(0, 1);
            var old = queue.leader(0);
            assertThat(errorOf(queue.askOnce(old, offsetAt(LATEST_TIMESTAMP)))).isEqualTo(Errors.NONE);

            queue.cluster.replace(old);

            assertThat(errorOf(queue.askOnce(old, offsetAt(EARLIEST_TIMESTAMP)))).isEqualTo(Errors.NONE);
            assertThat(errorOf(queue.askOnce(old, offsetAt(LATEST_TIMESTAMP))))
                    .isEqualTo(policy.equals("compact") ? Errors.NOT_LEADER_OR_FOLLOWER : Errors.NONE);
        }
    }

    @Test
    @DisplayName("needs the proof for an offset past its end, even if the same Fetch has one before its start")
    void twoOffsets() {
        RUNS.check(1, run -> {
            var cluster = SimulatedCluster.idle(run);
            var old = cluster.leader();
            var request = SimReader.request(SimulatedCluster.PARTITION, -1);
            request.topics().getFirst().setPartitions(List.of(new FetchPartition().setFetchOffset(-1),
                    new FetchPartition().setFetchOffset(1_000_000)));

            cluster.replace(old);

            assertThat(cluster.askOnce(old, 12, request).map(TransactionRequests::errorOf))
                    .hasValue(Errors.NOT_LEADER_OR_FOLLOWER);
        });
    }

    private static ListOffsetsRequestData offsetAt(long timestamp) {
        return new ListOffsetsRequestData().setReplicaId(-1).setTopics(List.of(new ListOffsetsTopic()
                .setName(SimulatedQueue.TOPIC).setPartitions(List.of(new ListOffsetsPartition().setTimestamp(timestamp)))));
    }

    private static OffsetForLeaderEpochRequestData endOfEpoch(int leaderEpoch) {
        var request = new OffsetForLeaderEpochRequestData().setReplicaId(-1);
        request.topics().add(new OffsetForLeaderTopic().setTopic(SimulatedCluster.PARTITION.topic())
                .setPartitions(List.of(new OffsetForLeaderPartition().setLeaderEpoch(leaderEpoch))));
        return request;
    }
}
