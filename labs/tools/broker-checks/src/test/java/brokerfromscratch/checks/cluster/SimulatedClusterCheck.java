package brokerfromscratch.checks.cluster;

import minibroker.simulator.SeededRuns;
import minibroker.simulator.SeededRuns.Run;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

/** Three brokers under load while machines, disks, clocks and lines fail at random. A seed that fails prints how to repeat it. */
@DisplayName("A cluster of three brokers in virtual time")
@Tag("long")
class SimulatedClusterCheck {
    private static final int FEW_SEEDS = 4;
    private static final int SEEDS = 20;
    private static final int SEEDS_WITH_MOVES = 8;
    private static final int FAULTS = 12;
    private static final int SETTLING_MS = 60_000;

    @Test
    @DisplayName("loses no acknowledged record, and recovers by itself when the faults end")
    void keepsItsPromises() {
        check(FEW_SEEDS);
    }

    @Test
    @Tag("release")
    @DisabledIfSystemProperty(named = "seeds", matches = ".+", disabledReason = "the test above runs these seeds")
    @DisplayName("does the same with more seeds")
    void moreSeeds() {
        check(SEEDS);
    }

    private static void check(int seeds) {
        SeededRuns.of("labs/tools/broker-checks", SimulatedClusterCheck.class).check(seeds, run -> {
            var cluster = new SimulatedCluster(run.simulation(), run.random());
            survivesFaults(run, cluster, new ClusterFaults(run, cluster), () -> {});
        });
    }

    @Test
    @DisplayName("does the same while its replicas are moved, and completes each move")
    void whileReplicasMove() {
        SeededRuns.of("labs/tools/broker-checks", SimulatedClusterCheck.class).check(SEEDS_WITH_MOVES, run -> {
            var cluster = new SimulatedCluster(run.simulation(), run.random());
            var faults = new ClusterFaults(run, cluster);
            survivesFaults(run, cluster, faults, new RandomMoves(run, cluster)::end);
        });
    }

    private static void survivesFaults(Run run, SimulatedCluster cluster, ClusterFaults faults, Runnable afterFaults) {
        var promises = new ClusterPromises(cluster);
        cluster.run(5_000, promises::check);
        for (int i = 0; i < FAULTS; i++) {
            faults.next();
            cluster.run(run.random().nextInt(run.random().nextBoolean() ? 500 : 10_000), promises::check);
        }
        faults.end();
        afterFaults.run();
        cluster.endLoad();
        promises.everythingIsInSyncAgain(SETTLING_MS);
        promises.acknowledgedRecordsAreThere();
        promises.consumersSeeTheSame();
        cluster.commits().assertAllAreThere(cluster);
    }
}
