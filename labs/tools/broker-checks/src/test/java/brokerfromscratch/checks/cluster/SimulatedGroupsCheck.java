package brokerfromscratch.checks.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import minibroker.simulator.SeededRuns;
import minibroker.simulator.SeededRuns.Run;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.CreateTopicsResponse;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Four {@link SimulatedMember}s share a topic, while coordinators, controllers and the network fail at random. */
@DisplayName("A group with group.protocol=consumer on three brokers in virtual time")
class SimulatedGroupsCheck {
    private static final int SEEDS = 2;
    private static final int FAULTS = 20;
    private static final int SETTLING_MS = 120_000;
    private static final int MEMBERS = 4;
    private static final int PARTITIONS = 8;
    private static final String TOPIC = "shared";

    @Test
    @DisplayName("never has two owners of a partition, becomes even, and stays as it is when its coordinator is killed")
    void oneOwner() {
        SeededRuns.of("labs/tools/broker-checks", SimulatedGroupsCheck.class).check(SEEDS, run -> {
            var cluster = new SimulatedCluster(run.simulation(), run.random());
            cluster.endLoad();
            var members = start(run, cluster);

            var faults = new ClusterFaults(run, cluster);
            for (int i = 0; i < FAULTS; i++) {
                cluster.simulation.runFor(run.random().nextInt(run.random().nextBoolean() ? 500 : 10_000));
                faults.next();
            }
            faults.end();
            members.forEach(member -> member.isUnreliable = false);
            cluster.simulation.runFor(SETTLING_MS);

            assertThat(members).allMatch(member -> member.reading.size() == PARTITIONS / MEMBERS);
            assertThat(members.stream().flatMap(member -> member.reading.stream())).doesNotHaveDuplicates();
            assertStableInMetrics(cluster);
            assertNoRebalanceAfterKill(cluster, members);
        });
    }

    private static List<SimulatedMember> start(Run run, SimulatedCluster cluster) {
        var members = new ArrayList<SimulatedMember>();
        cluster.simulation.runUntil(() -> cluster.producer().isPresent(), SETTLING_MS);
        cluster.clients.loop().submit(() -> cluster.newClient().askUntil(ApiKeys.CREATE_TOPICS, (short) 7,
                SimulatedCluster.topic(TOPIC, PARTITIONS), CreateTopicsResponse.class::cast,
                response -> response.errorCounts().containsKey(Errors.TOPIC_ALREADY_EXISTS),
                exists -> IntStream.rangeClosed(1, MEMBERS)
                        .forEach(i -> members.add(new SimulatedMember("m" + i, i == MEMBERS, TOPIC, members, run, cluster)))));
        assertThat(cluster.simulation.runUntil(() -> members.stream().anyMatch(member -> member.epoch > 0), SETTLING_MS))
                .as("a member joins while nothing fails").isTrue();
        return members;
    }

    private static void assertStableInMetrics(SimulatedCluster cluster) {
        assertThat(cluster.nodes).as("stable groups of each broker").map(node -> node.broker().metrics()
                .get("kafka.server:type=group-coordinator-metrics,state=Stable").get("consumer-group-count").intValue())
                .containsExactlyInAnyOrder(0, 0, 1);
    }

    /** Waits for longer than a session, so that the new coordinator would remove a member that it does not hear. */
    private static void assertNoRebalanceAfterKill(SimulatedCluster cluster, List<SimulatedMember> members) {
        var before = members.toString();
        var offsets = cluster.nodes.get(0).broker().image().topic("__consumer_offsets").orElseThrow();
        cluster.nodes.get(offsets.partition(0).orElseThrow().leader() - 1).machine.kill();
        cluster.run(60_000, () -> assertThat(members).hasToString(before));
    }
}
