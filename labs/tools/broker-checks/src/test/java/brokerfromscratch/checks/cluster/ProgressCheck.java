package brokerfromscratch.checks.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.testkit.SimClient;
import java.util.ArrayList;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import minibroker.simulator.SeededRuns;
import minibroker.simulator.SeededRuns.Run;
import minibroker.simulator.SimDisk;
import minibroker.simulator.Simulation;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The other checks ask whether anything is lost after the faults have ended. This one asks whether producers can write while a
 * fault lasts. The brokers have the default timeouts and three disks: the metadata is on the first, the partition on the second.
 */
@DisplayName("A cluster with one sick broker")
@Tag("long")
class ProgressCheck {
    private static final int LONGEST_STALL_MS = 12_000;
    private static final int RETURN_MS = 10_000;
    private static final int FAULT_MS = 15_000;

    /** What happens to the broker. */
    enum Fault {
        KILLED((cluster, node) -> node.machine.kill()),
        STOPPED((cluster, node) -> node.stop()),
        WITHOUT_POWER((cluster, node) -> node.machine.losePower()),
        PAUSED((cluster, node) -> node.machine.pause(FAULT_MS)),
        CUT_OFF((cluster, node) -> cluster.simulation.network().isolate(node.machine)),
        DATA_DISK_FULL((cluster, node) -> fill(node.machine.disks().get(1))),
        METADATA_DISK_FULL((cluster, node) -> fill(node.machine.disk())),
        ALL_DISKS_FULL((cluster, node) -> node.machine.disks().forEach(ProgressCheck::fill)),
        DATA_DISK_BROKEN((cluster, node) -> node.machine.disks().get(1).broken(true));

        private final BiConsumer<SimulatedCluster, ClusterNode> strike;

        Fault(BiConsumer<SimulatedCluster, ClusterNode> strike) {
            this.strike = strike;
        }
    }

    private static void fill(SimDisk disk) {
        disk.capacityBytes(disk.totalBytes() - disk.usableBytes());
    }

    @ParameterizedTest
    @EnumSource
    @DisplayName("acknowledges acks=all again within 12 seconds, and takes the broker back within 10 seconds of its recovery")
    void continues(Fault fault) {
        SeededRuns.of("labs/tools/broker-checks", ProgressCheck.class).check(3, run -> survives(run, fault));
    }

    private static void survives(Run run, Fault fault) {
        var cluster = new SimulatedCluster(run.simulation(), run.random(), 3, ClusterNode::useDefaultTimeouts);
        var promises = new ClusterPromises(cluster);
        assertThat(cluster.simulation.runUntil(cluster::isInSync, 60_000)).isTrue();
        cluster.run(1_000, promises::check);
        var sick = cluster.nodes.get(Math.floorMod(run.seed(), 3));
        run.say("%s is %s; %s", sick, fault, cluster.partition());
        fault.strike.accept(cluster, sick);

        var stall = new Stall(cluster);
        cluster.run(FAULT_MS, stall::measure);
        run.say("the longest stall took %d ms", stall.longestMs);
        assertThat(stall.longestMs).as("longest time without an acknowledgement; %s", promises).isLessThan(LONGEST_STALL_MS);

        recover(cluster, sick, fault);
        assertThat(cluster.simulation.runUntil(cluster::isInSync, RETURN_MS)).as("in sync again; %s", promises).isTrue();
        cluster.endLoad();
        promises.everythingIsInSyncAgain(RETURN_MS);
        promises.acknowledgedRecordsAreThere();
    }

    @Test
    @DisplayName("sends clients away from a broker that cannot store the metadata, until it has caught up")
    void staleMetadata() {
        var cluster = new SimulatedCluster(new Simulation(1), new SplittableRandom(1), 3);
        assertThat(cluster.simulation.runUntil(cluster::isInSync, 60_000)).isTrue();
        var sick = cluster.nodes.get(0);
        fill(sick.machine.disk());
        cluster.clients.loop().submit(() -> cluster.create("new", () -> {}));
        cluster.simulation.runFor(FAULT_MS);
        assertThat(cluster.nodes.get(1).broker().image().isAvailable(sick.id)).isFalse();
        assertThat(answersMetadata(cluster, sick)).isFalse();

        recover(cluster, sick, Fault.METADATA_DISK_FULL);
        cluster.simulation.runFor(RETURN_MS);
        assertThat(answersMetadata(cluster, sick)).isTrue();
    }

    private static boolean answersMetadata(SimulatedCluster cluster, ClusterNode node) {
        var answers = new ArrayList<Boolean>();
        cluster.clients.loop().submit(() -> new SimClient(cluster.clients.env(), cluster.clients.loop(), node.address())
                .ask(ApiKeys.METADATA, (short) 12, new MetadataRequestData(), answer -> answers.add(answer.isPresent())));
        cluster.simulation.runUntil(() -> !answers.isEmpty(), RETURN_MS);
        return answers.get(0);
    }

    private static void recover(SimulatedCluster cluster, ClusterNode sick, Fault fault) {
        cluster.simulation.network().rejoin(sick.machine);
        sick.machine.disks().forEach(disk -> disk.capacityBytes(1L << 40));
        if (fault == Fault.DATA_DISK_BROKEN) {
            sick.machine.kill();
            sick.machine.disks().get(1).broken(false);
        }
        sick.bootIfDown();
    }

    /** The longest time in which the producer has had no new acknowledgement. */
    private static final class Stall {
        private final SimulatedCluster cluster;
        private int acknowledged;
        private long sinceMs;
        private long longestMs;

        Stall(SimulatedCluster cluster) {
            this.cluster = cluster;
            this.sinceMs = cluster.simulation.nowMs();
        }

        void measure() {
            var nowMs = cluster.simulation.nowMs();
            var count = cluster.producer().orElseThrow().acknowledgedCount();
            longestMs = Math.max(longestMs, nowMs - sinceMs);
            sinceMs = count > acknowledged ? nowMs : sinceMs;
            acknowledged = count;
        }
    }
}
