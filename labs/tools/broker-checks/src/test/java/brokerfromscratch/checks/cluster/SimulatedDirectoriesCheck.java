package brokerfromscratch.checks.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import minibroker.log.AtomicFile;
import minibroker.log.DirectoryContents;
import minibroker.metadata.MetadataRecord.PartitionRecord;
import minibroker.simulator.SeededRuns;
import minibroker.simulator.Simulation;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Three brokers with three disks each, under load. A seed that fails prints how to repeat it. */
@DisplayName("A cluster whose brokers have several data directories")
@Tag("long")
class SimulatedDirectoriesCheck {
    private static final int SEEDS = 4;
    private static final int FAULTS = 14;
    private static final int PATIENCE_MS = 60_000;

    private SimulatedCluster cluster;
    private ClusterPromises promises;

    @Test
    @DisplayName("loses no acknowledged record while directories break, vanish, return and are replaced, among all other faults")
    void keepsItsPromises() {
        SeededRuns.of("labs/tools/broker-checks", SimulatedDirectoriesCheck.class).check(SEEDS, run -> {
            start(run.simulation(), run.random());
            var faults = new ClusterFaults(run, cluster);
            var directories = new DirectoryFaults(run, cluster, faults);
            for (int i = 0; i < FAULTS; i++) {
                if (run.random().nextInt(3) == 0) {
                    faults.next();
                } else {
                    directories.next();
                }
                cluster.run(run.random().nextInt(run.random().nextBoolean() ? 500 : 10_000), promises::check);
            }
            faults.end();
            directories.end();
            assertNothingIsLost();
        });
    }

    @Test
    @DisplayName("elects another leader when a disk breaks, and the broker keeps its other replicas")
    void brokenDisk() {
        start(new Simulation(1), new SplittableRandom(1));
        var first = leader();
        first.machine.disks().get(1).broken(true);
        await(() -> !partition().isr().contains(first.id));
        var acknowledged = cluster.producer().orElseThrow().acknowledgedCount();
        await(() -> cluster.producer().orElseThrow().acknowledgedCount() > acknowledged);

        await(() -> !first.broker().partitions().logs().offlineDirectories().isEmpty());
        var gauge = first.broker().metrics().get("kafka.log:type=LogManager,name=OfflineLogDirectoryCount");
        assertThat(gauge.get("Value").intValue()).isEqualTo(1);
        assertThat(first.broker().metrics().get("kafka.server:type=ReplicaManager,name=OfflineReplicaCount"))
                .containsEntry("Value", 1);
        assertThat(first.broker().partitions().all()).filteredOn(hosted -> hosted.log() == null)
                .extracting(hosted -> hosted.partition().topic()).containsExactly("readings");
    }

    @Test
    @DisplayName("waits for the last in-sync replica while its directory is missing, and does not let an empty one lead")
    void lastReplica() throws IOException {
        var last = loseLastInSyncReplica();
        assertThat(partition().leader()).isEqualTo(-1);

        last.machine.disks().get(1).rename("away", "meta.properties");
        restart(last);
        assertNothingIsLost();
    }

    @Test
    @DisplayName("lets the other replicas lead, and not an empty one, if the directory of the last in-sync replica is given up")
    void lastReplicaIsLost() throws IOException {
        var last = loseLastInSyncReplica();
        var identity = new AtomicFile(last.machine.disks().get(1), "away").read().orElseThrow();

        last.set("lost.directory.ids", identity.split("directory.id=")[1].strip());
        restart(last);
        await(() -> partition().leader() > 0);
        assertThat(leader()).isNotSameAs(last);
        assertNothingIsLost();
    }

    @Test
    @DisplayName("takes a broker back whose main directory is lost, if it is told so, and keeps its other directories")
    void lostMainDirectory() throws IOException {
        start(new Simulation(3), new SplittableRandom(3));
        var node = leader();
        var disk = node.machine.disk();
        var id = new DirectoryContents(disk).directoryId().orElseThrow();
        var otherId = new DirectoryContents(node.machine.disks().get(1)).directoryId();
        node.machine.kill();
        disk.plugIn();
        for (var name : disk.list("")) {
            disk.delete(name);
        }
        node.bootIfDown();
        assertThat(node.machine.isUp()).isFalse();

        node.set("lost.directory.ids", id.toString());
        node.bootIfDown();
        assertNothingIsLost();
        assertThat(new DirectoryContents(node.machine.disks().get(1)).directoryId()).isEqualTo(otherId);
        assertThat(node.broker().partitions().logs().offlineDirectories()).isEmpty();
    }

    @Test
    @DisplayName("completes a move although nobody names the directory of the added replica")
    void moveWithoutDirectory() {
        start(new Simulation(4), new SplittableRandom(4));

        for (var target : List.of(List.of(1, 2), List.of(1, 2, 3))) {
            cluster.clients.loop().submit(() -> cluster.newClient().askUntil(ApiKeys.ALTER_PARTITION_REASSIGNMENTS, (short) 1,
                    MoveRequests.move(SimulatedCluster.PARTITION, target), response -> response, any -> true, any -> {}));
            await(() -> partition().replicas().equals(target) && partition().isr().containsAll(target));
        }

        assertNothingIsLost();
    }

    private void start(Simulation simulation, SplittableRandom random) {
        cluster = new SimulatedCluster(simulation, random, 3);
        promises = new ClusterPromises(cluster);
        await(cluster::isInSync);
        cluster.run(2_000, promises::check);
    }

    /** Returns the broker whose directory is missing. Both others run, but are not in sync. */
    private ClusterNode loseLastInSyncReplica() throws IOException {
        start(new Simulation(2), new SplittableRandom(2));
        var last = leader();
        var followers = cluster.nodes.stream().filter(node -> node != last).toList();
        followers.forEach(node -> node.machine.disks().get(1).broken(true));
        await(() -> partition().isr().size() == 1);
        last.machine.disks().get(1).rename("meta.properties", "away");
        followers.forEach(node -> node.machine.disks().get(1).broken(false));
        cluster.nodes.forEach(SimulatedDirectoriesCheck::restart);
        cluster.run(20_000, promises::check);
        return last;
    }

    private static void restart(ClusterNode node) {
        node.machine.kill();
        node.bootIfDown();
    }

    private PartitionRecord partition() {
        return cluster.partition().orElseThrow();
    }

    private ClusterNode leader() {
        return cluster.nodes.get(partition().leader() - 1);
    }

    private void await(BooleanSupplier condition) {
        assertThat(cluster.simulation.runUntil(condition, PATIENCE_MS)).as("in time: %s", promises).isTrue();
    }

    private void assertNothingIsLost() {
        cluster.endLoad();
        promises.everythingIsInSyncAgain(PATIENCE_MS);
        promises.acknowledgedRecordsAreThere();
        promises.consumersSeeTheSame();
        cluster.commits().assertAllAreThere(cluster);
    }
}
