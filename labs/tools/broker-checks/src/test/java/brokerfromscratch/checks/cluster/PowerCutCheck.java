package brokerfromscratch.checks.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import minibroker.metadata.Candidates;
import minibroker.metadata.MetadataRecord.PartitionRecord;
import minibroker.simulator.SeededRuns;
import minibroker.simulator.SeededRuns.Run;
import minibroker.simulator.Simulation;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Three replicas and {@code min.insync.replicas=2}. A seed that fails prints how to repeat it. */
@DisplayName("A cluster in which one broker loses its power")
@Tag("long")
class PowerCutCheck {
    private static final int SEEDS = 12;
    private static final int STEPS = 8;
    private static final int PATIENCE_MS = 60_000;

    private SimulatedCluster cluster;
    private ClusterPromises promises;

    @Test
    @DisplayName("loses no acknowledged record while the others are stopped, killed, paused or cut off in any order")
    void atAnyMoment() {
        SeededRuns.of("labs/tools/broker-checks", PowerCutCheck.class).check(SEEDS, run -> {
            start(run.simulation(), run.random());
            var powerCutAt = run.random().nextInt(STEPS);
            for (int step = 0; step < STEPS; step++) {
                var node = cluster.nodes.get(run.random().nextInt(3));
                if (step == powerCutAt) {
                    var victim = partition().leader() > 0 && run.random().nextBoolean() ? leader() : node;
                    run.say("%s loses its power", victim);
                    victim.machine.losePower();
                } else {
                    disturb(run, node);
                }
                cluster.run(run.random().nextInt(run.random().nextBoolean() ? 300 : 6_000), promises::check);
            }
            assertNothingIsLost();
        });
    }

    private void disturb(Run run, ClusterNode node) {
        var kind = node.isReady() ? run.random().nextInt(6) : 5;
        run.say("%s %s", node, List.of("is stopped", "is stopped", "is killed", "is paused", "is cut off", "returns").get(kind));
        switch (kind) {
            case 0, 1 -> node.stop();
            case 2 -> node.machine.kill();
            case 3 -> node.machine.pause(run.random().nextInt(10_000));
            case 4 -> cluster.simulation.network().isolate(node.machine);
            default -> bringBack(node);
        }
    }

    @Test
    @DisplayName("waits for the eligible replica if the last leader comes back first")
    void waitsForEligible() {
        var roles = leaderIsAlone();
        roles.last().machine.losePower();
        List.of(roles.last(), roles.behind()).forEach(ClusterNode::bootIfDown);
        cluster.run(10_000, promises::check);

        assertThat(partition().leader()).isEqualTo(-1);
        assertThat(cluster.candidates()).isEqualTo(new Candidates(List.of(roles.eligible().id), List.of(roles.last().id)));
        assertNothingIsLost();
    }

    @Test
    @DisplayName("lets the eligible replica lead while the last leader is still without power")
    void eligibleLeads() {
        var roles = leaderIsAlone();
        roles.last().machine.losePower();
        List.of(roles.eligible(), roles.behind()).forEach(ClusterNode::bootIfDown);

        await(() -> cluster.partition().filter(now -> now.leader() == roles.eligible().id && now.isr().size() == 2).isPresent());
        assertNothingIsLost();
    }

    @Test
    @DisplayName("compares the logs if the others are killed at the same moment, whichever broker it is")
    void allCrash() {
        for (int seed = 0; seed < 3; seed++) {
            start(new Simulation(seed), new SplittableRandom(seed));
            cluster.nodes.get(seed % 3).machine.losePower();
            cluster.nodes.forEach(node -> node.machine.kill());
            for (int i = 1; i <= 3; i++) {
                cluster.nodes.get((seed + i) % 3).bootIfDown();                    // the one without power is the last
                cluster.run(6_000, promises::check);
            }
            assertNothingIsLost();
        }
    }

    private record Roles(ClusterNode last, ClusterNode eligible, ClusterNode behind) {}

    /** Stops both followers, one after the other. */
    private Roles leaderIsAlone() {
        start(new Simulation(1), new SplittableRandom(1));
        var followers = cluster.nodes.stream().filter(node -> node != leader()).toList();
        var roles = new Roles(leader(), followers.get(1), followers.get(0));
        for (var follower : followers) {
            follower.stop();
            cluster.run(6_000, promises::check);
        }
        assertThat(partition().isr()).containsExactly(roles.last().id);
        return roles;
    }

    private void start(Simulation simulation, SplittableRandom random) {
        cluster = new SimulatedCluster(simulation, random);
        promises = new ClusterPromises(cluster);
        await(cluster::isInSync);
        cluster.run(1_000, promises::check);
    }

    private void bringBack(ClusterNode node) {
        cluster.simulation.network().rejoin(node.machine);
        node.bootIfDown();
    }

    private PartitionRecord partition() {
        return cluster.partition().orElse(new PartitionRecord(null, 0, List.of(), List.of(), -1, 0, 0));
    }

    private ClusterNode leader() {
        return cluster.nodes.get(partition().leader() - 1);
    }

    private void await(BooleanSupplier condition) {
        assertThat(cluster.simulation.runUntil(condition, PATIENCE_MS)).as("in time: %s", promises).isTrue();
    }

    private void assertNothingIsLost() {
        await(() -> cluster.nodes.stream().noneMatch(ClusterNode::isStopping));
        cluster.nodes.forEach(this::bringBack);
        cluster.endLoad();
        promises.everythingIsInSyncAgain(PATIENCE_MS);
        promises.acknowledgedRecordsAreThere();
        promises.consumersSeeTheSame();
        cluster.commits().assertAllAreThere(cluster);
        await(() -> cluster.candidates().equals(Candidates.NONE));
    }
}
