package brokerfromscratch.checks.cluster;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import minibroker.log.DirectoryContents;
import minibroker.metadata.MetadataRecord.PartitionRecord;
import minibroker.simulator.SeededRuns.Run;
import minibroker.simulator.SimDisk;

/**
 * Faults of the data directories of a cluster. Any number of them may be broken or missing, as long as they come back. One is
 * lost for good only while the other brokers have all records.
 */
final class DirectoryFaults {
    private static final String IDENTITY = "meta.properties";
    private static final String AWAY = "meta.properties.away";

    private final Run run;
    private final SimulatedCluster cluster;
    private final ClusterFaults others;
    private final SplittableRandom random;
    private final List<Failed> failed = new ArrayList<>();

    private record Failed(ClusterNode node, SimDisk disk) {}

    DirectoryFaults(Run run, SimulatedCluster cluster, ClusterFaults others) {
        this.run = run;
        this.cluster = cluster;
        this.others = others;
        this.random = run.random();
    }

    /** Lets a directory fail, or repairs one. */
    void next() throws IOException {
        var leader = cluster.partition().map(PartitionRecord::leader).orElse(-1);
        var node = cluster.nodes.get(leader > 0 && random.nextBoolean() ? leader - 1 : random.nextInt(cluster.nodes.size()));
        if (others.isRecovering()) {
            return;
        }
        if (!failed.isEmpty() && random.nextBoolean()) {
            repair(failed.remove(random.nextInt(failed.size())));
        } else if (failed.isEmpty() && cluster.isInSync() && random.nextInt(3) == 0) {
            lose(node, node.machine.disks().get(1 + random.nextInt(2)));
        } else {
            fail(new Failed(node, node.machine.disks().get(1 + random.nextInt(2))));
        }
    }

    private void fail(Failed which) throws IOException {
        if (failed.contains(which)) {
            return;
        }
        failed.add(which);
        which.disk().plugIn();
        if (random.nextBoolean() && which.disk().exists(IDENTITY)) {
            say(which.disk(), "is missing");
            which.disk().rename(IDENTITY, AWAY);
        } else {
            say(which.disk(), "is broken");
            which.disk().broken(true);
        }
    }

    private void repair(Failed which) throws IOException {
        say(which.disk(), "is back, and its broker is restarted");
        others.kill(which.node());
        which.disk().plugIn();
        which.disk().broken(false);
        if (which.disk().exists(AWAY)) {
            which.disk().rename(AWAY, IDENTITY);
        }
        which.disk().forceDirectory("");
    }

    private void lose(ClusterNode node, SimDisk disk) throws IOException {
        say(disk, "is replaced by an empty one");
        others.killBeforeLoss(node);
        disk.plugIn();
        node.set("lost.directory.ids", new DirectoryContents(disk).directoryId().orElseThrow().toString());
        for (var name : disk.list("")) {
            disk.delete(name);
        }
        disk.forceDirectory("");
    }

    /** Repairs all directories. Call this when the other faults have ended. */
    void end() throws IOException {
        cluster.simulation.runUntil(() -> !others.isRecovering(), 60_000);
        for (var each : failed) {
            repair(each);
        }
    }

    private void say(SimDisk disk, String what) {
        run.say("%6d ms  the %s %s", cluster.simulation.nowMs(), disk.location(), what);
    }
}
