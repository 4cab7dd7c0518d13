package minibroker.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import minibroker.metadata.MetadataChange;
import minibroker.metadata.MetadataRecord;
import minibroker.quorum.QuorumWorld.Node;
import minibroker.quorum.QuorumWorld.NumberRecord;
import minibroker.simulator.Simulation;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A node that is left behind with a full disk stays so under a new leader, until it has caught up")
class LeftBehindTest {
    private static final int ROOM_FOR_A_VOTE = 300;

    private QuorumWorld world;
    private Node full;

    @Test
    @DisplayName("if it has room for a vote, but not for a committed batch")
    void noRoomForABatch() {
        startAndFillOneDisk(3, ROOM_FOR_A_VOTE);
        proposeALargeBatch();

        staysLeftBehindUntilItHasRoom();
    }

    @Test
    @DisplayName("if it has no room for the epoch of a leader")
    void noRoomForAnEpoch() {
        startAndFillOneDisk(5, 0);
        world.leader().machine.kill();
        proposeALargeBatch();
        world.simulation.runFor(5_000);
        assertThat(full.journal.isLeftBehind()).isTrue();

        leaveRoom(ROOM_FOR_A_VOTE);
        assertThat(servesWithin(5_000)).as("it serves as soon as it has saved the epoch").isFalse();
        staysLeftBehindUntilItHasRoom();
    }

    private void startAndFillOneDisk(int nodes, int roomBytes) {
        world = new QuorumWorld(new Simulation(1), nodes, 1 << 20);
        world.bootAll();
        full = world.node(world.leader().id % nodes + 1);
        world.simulation.runFor(5_000);
        leaveRoom(roomBytes);
    }

    private void leaveRoom(long bytes) {
        var disk = full.machine.disk();
        disk.capacityBytes(disk.totalBytes() - disk.usableBytes() + bytes);
    }

    private void proposeALargeBatch() {
        var leader = world.leader();
        List<MetadataRecord> batch = LongStream.range(0, 100).<MetadataRecord>mapToObj(NumberRecord::new).toList();
        leader.machine.loop().submit(() -> leader.metadata.change(image -> new MetadataChange(batch, error -> {})));
    }

    private boolean servesWithin(long ms) {
        return world.simulation.runUntil(() -> !full.journal.isLeftBehind(), ms);
    }

    private void staysLeftBehindUntilItHasRoom() {
        assertThat(world.simulation.runUntil(full.journal::isLeftBehind, 10_000)).as("it is left behind").isTrue();
        var numbers = world.leader().numbers();

        world.leader().machine.kill();
        assertThat(servesWithin(30_000)).as("it serves too early").isFalse();

        leaveRoom(1L << 40);
        assertThat(servesWithin(10_000)).as("it serves again").isTrue();
        world.expect(numbers);
    }
}
