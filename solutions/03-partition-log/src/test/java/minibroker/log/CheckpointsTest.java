package minibroker.log;

import static minibroker.log.LogWorld.READINGS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import minibroker.simulator.Simulation;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The checkpoints of a data directory")
class CheckpointsTest {
    private static final long INTERVAL_MS = 1_000;
    private static final int PARTITIONS = 3;
    private static final Uuid OLD_ID = new Uuid(7, 7);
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

    // --- the high watermark

    @Test
    @DisplayName("do not give the high watermark of a deleted log to the next log of that name")
    void highWatermarkOfADeletedLog() {
        world.appendSmall(12).commit().restart();
        run(() -> world.directory().delete(READINGS));
        world.openLog().appendSmall(3);

        assertThat(highWatermarkAfterAKill()).isZero();
    }

    @ParameterizedTest(name = "starting over: {0}")
    @ValueSource(booleans = {false, true})
    @DisplayName("do not commit the records that replace truncated ones")
    void highWatermarkOfATruncatedLog(boolean startsOver) {
        world.appendSmall(12).commit().restart();
        run(startsOver ? () -> world.log().truncateFullyAndStartAt(7) : () -> world.log().truncateTo(7));
        world.appendSmall(3);

        assertThat(highWatermarkAfterAKill()).isEqualTo(7);
    }

    @Test
    @DisplayName("do not commit the records that replace those lost in a power failure")
    void highWatermarkAfterAPowerLoss() {
        world.appendSmall(2).restart().appendSmall(2).commit();
        whileTheWorkerWrites(() -> {});
        run(() -> world.node().disk().forceDirectory(""));
        world.node().disk().keepOnlyForced();
        world.losePowerAndStart().appendSmall(2);

        assertThat(highWatermarkAfterAKill()).isEqualTo(2);
    }

    @Test
    @DisplayName("let a log be truncated on a full disk, and keep the high watermarks of the others")
    void truncationOnAFullDisk() {
        fillAlarms();
        world.appendSmall(4).commit().restart();
        var disk = world.node().disk();
        run(() -> disk.delete("recovery-point-offset-checkpoint"));          // or its deletion would make room
        world.killAndStart();
        var capacity = disk.totalBytes();
        disk.capacityBytes(capacity - disk.usableBytes());

        run(() -> world.log().truncateTo(2));
        disk.capacityBytes(capacity);
        world.appendSmall(2);

        assertThat(highWatermarkAfterAKill()).isEqualTo(2);
        assertThat(open(alarms(OLD_ID, 0)).offsets().highWatermark()).isEqualTo(1);
    }

    @Test
    @DisplayName("let the metadata log be opened after a kill at any moment of its starting over")
    void interruptedStartOver() {
        var wasKilled = true;
        for (int operation = 1; wasKilled; operation++) {
            var fragile = newWorld().appendSmall(7).commit();
            fragile.stop();
            var log = fragile.boot().call(() -> fragile.directory().createIntact(READINGS, fragile.settings()));
            fragile.node().killAtDiskOperation(operation);
            wasKilled = fragile.call(() -> {
                log.truncateFullyAndStartAt(100);
                return log;
            }) == null;
            fragile.node().kill();

            assertThat(fragile.boot().call(() -> fragile.directory().createIntact(READINGS, fragile.settings()))).isNotNull();
        }
    }

    // --- a name that is used again

    @ParameterizedTest(name = "while the broker was down: {0}")
    @ValueSource(booleans = {false, true})
    @DisplayName("drop all partitions of a replaced topic with the first one, so that the others need no write")
    void recreatedTopic(boolean wasDown) {
        fillAlarms();
        world.restart();
        for (int i = 0; i < PARTITIONS && !wasDown; i++) {
            open(alarms(OLD_ID, i));
        }
        run(() -> world.directory().delete(alarms(OLD_ID, 0)));
        open(alarms(NEW_ID, 0));

        for (var name : List.of("recovery-point-offset-checkpoint", "replication-offset-checkpoint")) {
            var text = world.call(() -> new AtomicFile(world.node().disk(), name).read()).orElseThrow();
            assertThat(OffsetCheckpoint.parse(text).values()).as(name).containsOnly(0L);
        }
    }

    @Test
    @DisplayName("give nothing to a replica that comes back after its folder was renamed for lack of an id")
    void replicaWithoutAnId() {
        world.appendSmall(12).commit().call(() -> world.log().raiseLogStart(10));
        world.stop();
        world.boot();
        run(() -> world.node().disk().delete("readings-0/partition.metadata"));
        run(() -> world.directory().deleteMovedAway(partition -> Optional.of(READINGS.topicId())));

        assertThat(world.openLog().log().offsets()).isEqualTo(new LogOffsets(0, 0, 0, 0));
    }

    @Test
    @DisplayName("give nothing to a replica that comes back after its deletion has failed halfway")
    void failedDeletion() {
        world.appendSmall(12).commit().restart().node().disk().broken(true);
        assertThatThrownBy(() -> run(() -> world.directory().delete(READINGS))).isInstanceOf(LogWorld.DiskSaidNo.class);
        world.node().disk().broken(false);
        run(() -> world.node().disk().delete("readings-0/00000000000000000010.log"));
        world.openLog().appendSmall(2);

        assertThat(highWatermarkAfterAKill()).isZero();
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

    /** Gives each partition one committed record. */
    private void fillAlarms() {
        for (int i = 0; i < PARTITIONS; i++) {
            var log = open(alarms(OLD_ID, i));
            run(() -> {
                append(log);
                log.advanceHighWatermark(1);
            });
        }
    }

    private PartitionLog open(TopicIdPartition partition) {
        return world.call(() -> world.directory().create(partition, world.settings()));
    }

    private void append(PartitionLog log) throws IOException {
        log.append(LogWorld.batch(world.nowMs(), 1, 100), AppendOrigin.CLIENT, 7, world.nowMs());
    }
}
