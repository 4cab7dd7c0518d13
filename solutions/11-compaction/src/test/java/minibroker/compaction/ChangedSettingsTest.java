package minibroker.compaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import minibroker.record.BatchBuilder;
import minibroker.record.BatchHeader;
import minibroker.record.Record;
import minibroker.simulator.Simulation;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A running compaction")
class ChangedSettingsTest {
    private static final int RECORDS = 40;

    private final CompactionWorld world = new CompactionWorld(new Simulation(1))
            .with("internal.segment.bytes", "500", "delete.retention.ms", "1000");

    @ParameterizedTest(name = "{0}={1}, while it writes {2}, followed by a kill: {3}")
    @CsvSource(textBlock = """
            cleanup.policy,        delete,  cleaned, false
            cleanup.policy,        delete,  swap,    false
            cleanup.policy,        delete,  swap,    true
            min.compaction.lag.ms, 3600000, cleaned, false
            min.compaction.lag.ms, 3600000, swap,    false
            """)
    @DisplayName("removes no more records once the settings protect them")
    void protectedRecords(String name, String value, String folder, boolean isKilled) {
        compactUntilThereIs(folder);

        change(name, value);
        if (isKilled) {
            world.node.kill();
            world.start();
        }
        world.pass(1_000);

        assertThat(offsets()).hasSize(RECORDS);
        assertThat(world.node.disk().exists("readings-0/swap")).as("the next start would complete a swap").isFalse();
    }

    @Test
    @DisplayName("gives no tombstone the old delete.retention.ms, and begins again with the new one")
    void tombstones() {
        compactUntilThereIs("cleaned");

        change("delete.retention.ms", "3600000");
        world.pass(2_000);

        assertThat(world.batches()).filteredOn(BatchHeader::hasDeleteHorizon).isNotEmpty()
                .allMatch(batch -> batch.baseTimestamp() > world.nowMs() + 3_000_000);
        assertThat(offsets()).hasSizeLessThan(RECORDS);
    }

    @Test
    @DisplayName("goes on if a setting changes that does not concern it")
    void otherSetting() {
        compactUntilThereIs("swap");

        change("min.cleanable.dirty.ratio", "1");
        world.pass(2_000);

        assertThat(offsets()).hasSizeLessThan(RECORDS);
    }

    /** Writes a value and a tombstone for each key. */
    private void compactUntilThereIs(String folder) {
        world.start();
        for (int i = 0; i < RECORDS; i++) {
            var valueOrNull = i % 2 == 0 ? new byte[1] : null;
            world.append(BatchBuilder.startingAt(0).append(world.nowMs(), new byte[] {(byte) (i / 2)}, valueOrNull).build());
        }
        world.commit();
        assertThat(world.simulation.runUntil(() -> world.node.disk().exists("readings-0/" + folder), 10_000)).isTrue();
    }

    private void change(String name, String value) {
        world.call(() -> {
            world.log.reconfigure(world.with(name, value).settings());
            return null;
        });
    }

    private List<Long> offsets() {
        return world.records().stream().map(Record::offset).toList();
    }
}
