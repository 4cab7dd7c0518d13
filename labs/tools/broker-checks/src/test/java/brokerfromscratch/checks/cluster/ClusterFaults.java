package brokerfromscratch.checks.cluster;

import java.util.SplittableRandom;
import java.util.function.Consumer;
import minibroker.metadata.MetadataRecord.PartitionRecord;
import minibroker.simulator.SeededRuns.Run;
import minibroker.simulator.SimNetwork;

/**
 * Random faults, each of which ends after a while. Any broker can be killed at any time, also all of them together. Records are
 * acknowledged before they are forced to disk, so a power loss happens only if all replicas have been in sync since the last one.
 */
final class ClusterFaults {
    private static final int LONGEST_FAULT_MS = 12_000;
    private static final int LONGEST_DOWNTIME_MS = 8_000;
    private static final int LONGEST_JUMP_MS = 11 * 3_600_000;         // a producer is forgotten after 24 hours
    private static final int LONGEST_DELAY_MS = 400;
    private static final int NEXT_DISK_OPERATIONS = 40;
    private static final long ENOUGH_BYTES = 1L << 40;

    private final Run run;
    private final SimulatedCluster cluster;
    private final SplittableRandom random;
    private final SimNetwork network;
    private Consumer<ClusterNode> whenPowerLost = node -> {};
    private boolean mayLackCopies;                             // while a replica is out of sync, a record may have only one
    private ClusterNode withoutDisk;                           // was the last one to lose a disk

    ClusterFaults(Run run, SimulatedCluster cluster) {
        this.run = run;
        this.cluster = cluster;
        this.random = run.random();
        this.network = cluster.simulation.network();
    }

    /** Calls {@code listener} for each broker that loses its power. */
    void onPowerLoss(Consumer<ClusterNode> listener) {
        whenPowerLost = listener;
    }

    /** Lets something fail. */
    void next() {
        var node = any();
        var other = cluster.nodes.get(node.id % cluster.nodes.size());
        var leader = leader(node);
        switch (random.nextInt(13)) {
            case 0, 1 -> crash(node, "is killed", () -> kill(node));
            case 2 -> crash(leader, "is killed", () -> kill(leader));
            case 3, 4 -> crash(node, "loses power", () -> losePower(node));
            case 5 -> fail(node + " and " + other + " are separated", () -> network.cut(node.machine, other.machine));
            case 6 -> fail(node + " no longer reaches " + other, () -> network.cutOneWay(node.machine, other.machine));
            case 7 -> cutOff(leader);
            case 8 -> fail(node + " does not hear " + other, () -> network.cutOneWay(other.machine, node.machine));
            case 9 -> slowDown(node, other);
            case 10 -> fillDisk(node);
            case 11 -> killAfterChange();
            default -> jumpClock(node);
        }
    }

    private ClusterNode any() {
        return cluster.nodes.get(random.nextInt(cluster.nodes.size()));
    }

    private ClusterNode leader(ClusterNode otherwise) {
        var leader = cluster.partition().map(PartitionRecord::leader).orElse(-1);
        return leader < 1 ? otherwise : cluster.nodes.get(leader - 1);
    }

    // ---- crashes ----

    /** Crashes a broker now, or in the middle of one of its next turns. It starts again after a while. */
    private void crash(ClusterNode node, String how, Runnable crash) {
        if (!node.machine.isUp() || isRecovering()) {
            return;
        }
        if (random.nextBoolean()) {
            say(node + " " + how);
            crash.run();
        } else {
            say(node + " " + how + " soon");
            node.machine.disk().crashAt(1 + random.nextInt(NEXT_DISK_OPERATIONS), crash);
        }
    }

    /** Returns true while a broker may count as in sync although it has lost a disk. The others must keep theirs. */
    boolean isRecovering() {
        return withoutDisk != null && !withoutDisk.isReady();
    }

    /** Kills a broker that is about to lose a disk. No other broker crashes until it runs again. */
    void killBeforeLoss(ClusterNode node) {
        mayLackCopies = true;
        withoutDisk = node;
        cluster.nodes.forEach(ClusterFaults::cancelCrash);
        kill(node);
    }

    void kill(ClusterNode node) {
        node.machine.kill();
        startLater(node);
    }

    /** Kills the leader directly after the next change of the in-sync replicas, when the others may not know it yet. */
    private void killAfterChange() {
        var before = cluster.partition();
        cluster.simulation.runUntil(() -> !cluster.partition().equals(before), LONGEST_FAULT_MS);
        var leader = leader(any());
        crash(leader, "is killed after a change", () -> kill(leader));
    }

    private void losePower(ClusterNode node) {
        if (!mayLackCopies || cluster.isInSync()) {
            mayLackCopies = true;
            whenPowerLost.accept(node);
            node.machine.losePower();
            startLater(node);
        } else {
            kill(node);
        }
    }

    private static void cancelCrash(ClusterNode node) {
        node.machine.killAtDiskOperation(Long.MAX_VALUE);
    }

    private void startLater(ClusterNode node) {
        cluster.simulation.after(random.nextInt(LONGEST_DOWNTIME_MS), node::bootIfDown);
    }

    // ---- other faults ----

    private void fail(String what, Runnable fault) {
        say(what);
        fault.run();
        cluster.simulation.after(random.nextInt(LONGEST_FAULT_MS), this::healAll);
    }

    /** If clients still reach the leader, they come back to it after they have used its successor. */
    private void cutOff(ClusterNode leader) {
        if (random.nextBoolean()) {
            fail(leader + " is isolated", () -> network.isolate(leader.machine));
        } else {
            fail("only clients reach " + leader, () -> cluster.cutFromPeers(leader));
            cluster.simulation.after(random.nextInt(LONGEST_FAULT_MS), cluster::bootstrapAgain);
        }
    }

    private void healAll() {
        cluster.nodes.forEach(node -> network.rejoin(node.machine));
    }

    private void slowDown(ClusterNode a, ClusterNode b) {
        say("the line from " + a + " to " + b + " is slow");
        network.slowDown(a.machine, b.machine, 1 + random.nextInt(LONGEST_DELAY_MS));
        cluster.simulation.after(random.nextInt(LONGEST_FAULT_MS), () -> network.slowDown(a.machine, b.machine, 0));
    }

    private void fillDisk(ClusterNode node) {
        say("the disk of " + node + " is full");
        var disk = node.machine.disk();
        disk.capacityBytes(disk.totalBytes() - disk.usableBytes() + random.nextInt(1_000));
        cluster.simulation.after(random.nextInt(LONGEST_FAULT_MS), () -> disk.capacityBytes(ENOUGH_BYTES));
    }

    private void jumpClock(ClusterNode node) {
        say("the clock of " + node + " jumps");
        node.machine.skewClockMs(random.nextInt(-LONGEST_JUMP_MS, LONGEST_JUMP_MS));
    }

    private void say(String what) {
        run.say("%6d ms  %s", cluster.simulation.nowMs(), what);
    }

    /** Ends all faults, and starts all brokers that are down. */
    void end() {
        say("the faults end");
        healAll();
        for (var node : cluster.nodes) {
            cluster.nodes.forEach(other -> network.slowDown(node.machine, other.machine, 0));
            cancelCrash(node);
            node.machine.disk().capacityBytes(ENOUGH_BYTES);
            node.bootIfDown();
        }
    }
}
