package brokerfromscratch.checks.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import minibroker.simulator.SeededRuns;
import minibroker.simulator.SeededRuns.Run;
import minibroker.simulator.SimNetwork;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The session timeout is long here, so a broker that is fenced earlier was fenced for another reason than silence. */
@DisplayName("The controller of three brokers")
class RefusedOrSilentCheck {
    private static final int SESSION_MS = 10_000;

    private SimulatedCluster cluster;
    private SimNetwork network;

    @ParameterizedTest(name = "it was the controller: {0}")
    @ValueSource(booleans = {false, true})
    @DisplayName("fences a killed broker within a second")
    void killed(boolean wasController) {
        withCluster(run -> {
            var victim = node(wasController);
            victim.machine.kill();
            assertThat(isFencedWithin(victim, 1_000)).isTrue();
        });
    }

    @ParameterizedTest(name = "it was the controller: {0}")
    @ValueSource(booleans = {false, true})
    @DisplayName("waits for the session timeout if a broker is silent")
    void silent(boolean wasController) {
        withCluster(run -> {
            var victim = node(wasController);
            victim.machine.pause(2 * SESSION_MS);
            assertThat(isFencedWithin(victim, SESSION_MS - 1_000)).isFalse();
            assertThat(isFencedWithin(victim, 5_000)).isTrue();
        });
    }

    @ParameterizedTest(name = "it was the controller: {0}")
    @ValueSource(booleans = {false, true})
    @DisplayName("does not wait for that timeout if a broker has no room for the metadata")
    void noRoom(boolean wasController) {
        withCluster(run -> {
            var victim = node(wasController);
            var disk = victim.machine.disk();
            disk.capacityBytes(disk.totalBytes() - disk.usableBytes());
            cluster.clients.loop().submit(() -> cluster.create("new", () -> {}));
            assertThat(isFencedWithin(victim, 3_000)).isTrue();
        });
    }

    @Test
    @DisplayName("stays the controller if a firewall refuses the connections of one voter")
    void oneVoterRefused() {
        withCluster(run -> {
            var controller = node(true);
            var epoch = quorum(controller, "current-epoch");
            network.refuse(node(false).machine, controller.machine);
            cluster.simulation.runFor(5_000);
            network.rejoin(controller.machine);
            cluster.simulation.runFor(2_000);
            assertThat(cluster.nodes).allMatch(node -> quorum(node, "current-epoch") == epoch);
        });
    }

    @Test
    @DisplayName("keeps a broker that sends requests, even if a firewall refuses connections to it")
    void refusedButHeard() {
        withCluster(run -> {
            var victim = node(false);
            network.refuse(node(true).machine, victim.machine);
            cluster.simulation.runFor(2_000);                           // it may be fenced once, before its next request
            assertThat(isFencedWithin(victim, 5_000)).isFalse();
        });
    }

    @Test
    @Tag("long")
    @DisplayName("loses no record when firewalls make it fence healthy leaders")
    void wrongFencing() {
        withCluster(run -> {
            var promises = new ClusterPromises(cluster);
            var epochBefore = cluster.partition().orElseThrow().leaderEpoch();
            for (int round = 0; round < 4; round++) {
                var leader = cluster.nodes.get(cluster.partition().orElseThrow().leader() - 1);
                others(leader).forEach(other -> network.refuse(other.machine, leader.machine));
                others(leader).stream().filter(other -> run.random().nextBoolean())
                        .forEach(other -> network.refuse(leader.machine, other.machine));
                cluster.run(500 + run.random().nextInt(2_000), promises::check);
                network.rejoin(leader.machine);
                cluster.run(1_000, promises::check);
                assertThat(cluster.simulation.runUntil(cluster::isInSync, 20_000)).isTrue();
            }
            assertThat(cluster.partition().orElseThrow().leaderEpoch()).as("after wrong fencings").isGreaterThan(epochBefore);
            cluster.endLoad();
            promises.everythingIsInSyncAgain(20_000);
            promises.acknowledgedRecordsAreThere();
        });
    }

    private void withCluster(SeededRuns.Scenario scenario) {
        SeededRuns.of("labs/tools/broker-checks", RefusedOrSilentCheck.class).check(1, run -> {
            start(run);
            scenario.run(run);
        });
    }

    private void start(Run run) {
        cluster = new SimulatedCluster(run.simulation(), run.random(), 1,
                node -> node.set("broker.session.timeout.ms", Integer.toString(SESSION_MS)));
        network = cluster.simulation.network();
        assertThat(cluster.simulation.runUntil(cluster::isInSync, 60_000)).isTrue();
        cluster.endCommits();
        cluster.simulation.runFor(1_000 + run.random().nextInt(500));
    }

    private ClusterNode node(boolean isController) {
        return cluster.nodes.stream().filter(node -> leadsQuorum(node) == isController).findFirst().orElseThrow();
    }

    private static boolean leadsQuorum(ClusterNode node) {
        return quorum(node, "current-leader") == node.id;
    }

    private static int quorum(ClusterNode node, String attribute) {
        return node.broker().metrics().get("kafka.server:type=raft-metrics").get(attribute).intValue();
    }

    private List<ClusterNode> others(ClusterNode node) {
        return cluster.nodes.stream().filter(other -> other != node).toList();
    }

    private boolean isFencedWithin(ClusterNode victim, long ms) {
        var others = others(victim);
        return cluster.simulation.runUntil(() -> others.stream().noneMatch(each -> each.broker().image().isAvailable(victim.id)),
                ms);
    }
}
