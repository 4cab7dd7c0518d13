package brokerfromscratch.checks.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.checks.cluster.SimulatedMember.Protocol;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import minibroker.simulator.SeededRuns;
import minibroker.simulator.SeededRuns.Run;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.CreateTopicsResponse;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Four {@link SimulatedMember}s share a topic, while coordinators, controllers and the network fail at random. */
@DisplayName("A group on three brokers in virtual time")
@Tag("long")
class SimulatedGroupsCheck {
    static final int PARTITIONS = 8;
    private static final int SEEDS = 2;
    private static final int FAULTS = 20;
    private static final int SETTLING_MS = 120_000;
    private static final int RESTART_MS = 15_000;
    private static final int MEMBERS = 4;
    private static final String TOPIC = "shared";

    @Test
    @DisplayName("never has two owners of a partition with group.protocol=consumer, becomes even, and survives its coordinator")
    void oneOwner() {
        SeededRuns.of("labs/tools/broker-checks", SimulatedGroupsCheck.class).check(SEEDS, run -> {
            var cluster = new SimulatedCluster(run.simulation(), run.random());
            cluster.endLoad();
            var members = start(run, cluster, () -> Protocol.CONSUMER);

            suffer(run, cluster, members);

            assertEven(members);
            assertStableInMetrics(cluster);
            assertNoRebalanceAfterKill(cluster, members);
        });
    }

    @Test
    @DisplayName("never has two owners of a partition while its members restart with the other protocol, there and back")
    void oneOwnerWithBothProtocols() {
        SeededRuns.of("labs/tools/broker-checks", SimulatedGroupsCheck.class).check(SEEDS, run -> {
            var cluster = new SimulatedCluster(run.simulation(), run.random());
            cluster.endLoad();
            var classic = run.random().nextBoolean() ? Protocol.EAGER : Protocol.COOPERATIVE;
            var choices = new ArrayList<>(List.of(classic, classic, classic, Protocol.CONSUMER));
            var members = start(run, cluster, () -> choices.get(run.random().nextInt(choices.size())));
            cluster.endCommits();

            suffer(run, cluster, members);
            assertEven(members);

            for (var protocol : List.of(Protocol.CONSUMER, classic, Protocol.CONSUMER)) {
                Collections.fill(choices, protocol);
                Collections.rotate(members, run.random().nextInt(MEMBERS));      // so the static one can be first or last
                for (var member : members) {
                    restart(cluster, member);
                    assertEven(members);
                }
                assertThat(consumerGroups(cluster)).as("groups that are not classic").isEqualTo(protocol == classic ? 0 : 1);
            }
        });
    }

    /** A classic group is stored only after a rebalance. So a new coordinator may wait one session for a member that has left. */
    private static void restart(SimulatedCluster cluster, SimulatedMember member) {
        var before = coordinator(cluster);
        member.restartSoon();
        cluster.simulation.runFor(RESTART_MS);
        if (coordinator(cluster) != before) {
            cluster.simulation.runFor(SimulatedMember.SESSION_MS + RESTART_MS);
        }
    }

    private static int coordinator(SimulatedCluster cluster) {
        var offsets = cluster.nodes.get(0).broker().image().topic("__consumer_offsets").orElseThrow();
        return offsets.partition(0).orElseThrow().leader();
    }

    /** Lets brokers and members fail, and then gives them time to recover. */
    private static void suffer(Run run, SimulatedCluster cluster, List<SimulatedMember> members) {
        var faults = new ClusterFaults(run, cluster);
        for (int i = 0; i < FAULTS; i++) {
            cluster.simulation.runFor(run.random().nextInt(run.random().nextBoolean() ? 500 : 10_000));
            faults.next();
        }
        faults.end();
        members.forEach(member -> member.isUnreliable = false);
        cluster.simulation.runFor(SETTLING_MS);
    }

    private static void assertEven(List<SimulatedMember> members) {
        assertThat(members).allMatch(member -> member.reading.size() == PARTITIONS / MEMBERS);
        assertThat(members.stream().flatMap(member -> member.reading.stream())).doesNotHaveDuplicates();
    }

    private static int consumerGroups(SimulatedCluster cluster) {
        return cluster.nodes.stream().mapToInt(node -> node.broker().metrics()
                .get("kafka.server:type=group-coordinator-metrics,protocol=consumer").get("group-count").intValue()).sum();
    }

    private static List<SimulatedMember> start(Run run, SimulatedCluster cluster, Supplier<Protocol> protocols) {
        var members = new ArrayList<SimulatedMember>();
        cluster.simulation.runUntil(() -> cluster.producer().isPresent(), SETTLING_MS);
        cluster.clients.loop().submit(() -> cluster.newClient().askUntil(ApiKeys.CREATE_TOPICS, (short) 7,
                SimulatedCluster.topic(TOPIC, PARTITIONS), CreateTopicsResponse.class::cast,
                response -> response.errorCounts().containsKey(Errors.TOPIC_ALREADY_EXISTS),
                exists -> IntStream.rangeClosed(1, MEMBERS).forEach(i ->
                        members.add(new SimulatedMember("m" + i, i == MEMBERS, TOPIC, protocols, members, run, cluster)))));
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
        cluster.nodes.get(coordinator(cluster) - 1).machine.kill();
        cluster.run(60_000, () -> assertThat(members).hasToString(before));
    }
}
