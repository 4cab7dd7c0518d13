package brokerfromscratch.checks.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.checks.TransactionRequests;
import brokerfromscratch.testkit.SimReader;
import java.util.List;
import minibroker.simulator.SeededRuns;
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

    private static OffsetForLeaderEpochRequestData endOfEpoch(int leaderEpoch) {
        var request = new OffsetForLeaderEpochRequestData().setReplicaId(-1);
        request.topics().add(new OffsetForLeaderTopic().setTopic(SimulatedCluster.PARTITION.topic())
                .setPartitions(List.of(new OffsetForLeaderPartition().setLeaderEpoch(leaderEpoch))));
        return request;
    }
}
