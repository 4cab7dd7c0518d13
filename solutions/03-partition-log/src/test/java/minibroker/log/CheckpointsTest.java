package minibroker.log;

import static minibroker.log.LogWorld.READINGS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.io.IOException;
import minibroker.simulator.Simulation;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The checkpoints of a data directory")
class CheckpointsTest {
    private static final long INTERVAL_MS = 1_000;
    private static final Uuid NEW_ID = new Uuid(8, 8);

    private final LogWorld world = newWorld();

    private static LogWorld newWorld() {
        return new LogWorld(new Simulation(1)).with("internal.segment.bytes", "1000").withOtherReplicas()
                .with(new LogDirectorySettings(1, null, 300_000, INTERVAL_MS, INTERVAL_MS)).start();
    }

    // --- a text that the worker is writing

    @Test
    @DisplayName("do not get a recovery point that a truncation removes while the worker is writing it")
    void truncationDuringAWrite() {
        world.appendSmall(17);
        whileTheWorkerWrites(() -> world.log().truncateTo(7));

        assertThat(world.killAndStart().directory().shortened()).as("a truncation is no loss").isEmpty();
    }

    @Test
    @DisplayName("do not get the log start of a topic that is replaced while the worker is writing it")
    void recreationDuringAWrite() {
        world.appendSmall(12).commit().call(() -> world.log().raiseLogStart(10));
        whileTheWorkerWrites(() -> {
            world.directory().delete(READINGS);
            append(world.directory().create(READINGS, world.settings()));
        });

        assertThat(world.killAndStart().offsets()).containsExactly(0L);
    }

    @Test
    @DisplayName("still get the worker's text if another topic is created meanwhile")
    void creationDuringAWrite() {
        world.appendSmall(12).commit();
        whileTheWorkerWrites(() -> world.directory().create(alarms(NEW_ID, 0), world.settings()));

        assertThat(highWatermarkAfterAKill()).isEqualTo(12);
    }

    private interface Action {
        void run() throws IOException;
    }

    private void run(Action action) {
        world.call(() -> {
            action.run();
            return null;
        });
    }

    /** Runs the action after the offsets were collected, and before the worker's files are renamed. */
    private void whileTheWorkerWrites(Action action) {
        run(() -> {
            world.directory().startPeriodicTasks();
            world.node().loop().schedule(INTERVAL_MS, () -> assertThatCode(action::run).doesNotThrowAnyException());
        });
        world.pass(INTERVAL_MS * 3 / 2);
    }

    private long highWatermarkAfterAKill() {
        return world.killAndStart().log().offsets().highWatermark();
    }

    private static TopicIdPartition alarms(Uuid id, int partition) {
        return new TopicIdPartition(id, partition, "alarms");
    }

    private void append(PartitionLog log) throws IOException {
        log.append(LogWorld.batch(world.nowMs(), 1, 100), AppendOrigin.CLIENT, 7, world.nowMs());
    }
}
