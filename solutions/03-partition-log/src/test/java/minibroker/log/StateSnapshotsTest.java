package minibroker.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import minibroker.runtime.Storage;
import minibroker.simulator.SimNode;
import minibroker.simulator.Simulation;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The snapshots of a derived state")
class StateSnapshotsTest {
    private final SimNode node = new Simulation(1).addNode("broker");
    private Storage storage;
    private StateSnapshots snapshots;

    @BeforeEach
    void save() {
        node.boot(self -> {});
        storage = node.env().storage();
        snapshots = new StateSnapshots(storage, "readings-0", ".producers");
        try {
            storage.createDirectory("readings-0");
        } catch (IOException e) {
            throw new AssertionError(e);
        }
        snapshots.save(0, content(10));
        snapshots.save(100, content(11));
        snapshots.save(200, content(12));
    }

    private static ByteBuffer content(int value) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(0, value);
    }

    private void assertLatest(long offset, long expectedOffset, int expectedValue) {
        var found = snapshots.latest(offset).orElseThrow();
        assertThat(found.offset()).isEqualTo(expectedOffset);
        assertThat(found.content().getInt()).isEqualTo(expectedValue);
    }

    @Test
    @DisplayName("are found by offset: the newest that the log still contains")
    void newest() {
        assertLatest(1_000, 200, 12);
        assertLatest(199, 100, 11);
    }

    @Test
    @DisplayName("are skipped if they are damaged")
    void damaged() throws IOException {
        var file = storage.open("readings-0/00000000000000000200.producers");
        file.truncate(6);
        file.release();
        assertLatest(1_000, 100, 11);
    }

    @Test
    @DisplayName("of other states are not mixed up with them")
    void otherStates() {
        assertThat(new StateSnapshots(storage, "readings-0", ".epochs").latest(1_000)).isEmpty();
    }

    @Test
    @DisplayName("of an empty state differ from the four zeros that a power loss can leave")
    void zeros() throws IOException {
        var aborted = new StateSnapshots(storage, "readings-0", ".aborted");
        aborted.save(10, ByteBuffer.allocate(0));
        var file = storage.open("readings-0/00000000000000000020.aborted");
        file.append(ByteBuffer.allocate(Integer.BYTES));
        file.release();

        assertThat(aborted.latest(20)).contains(new StateSnapshots.Snapshot(10, ByteBuffer.allocate(0)));
    }
}
