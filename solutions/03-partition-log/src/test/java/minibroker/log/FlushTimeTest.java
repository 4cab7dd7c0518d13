package minibroker.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import minibroker.simulator.Simulation;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A lowered flush.ms")
class FlushTimeTest {
    private final LogWorld world = new LogWorld(new Simulation(1));

    @Test
    @DisplayName("holds for the next record")
    void nextRecord() {
        world.with("flush.ms", "3600000").start().appendSmall(1);
        lowerTo(1_000);

        world.appendSmall(1).pass(1_500);

        assertThat(world.log().recoveryPoint()).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(longs = {10_000, Long.MAX_VALUE})
    @DisplayName("holds for the records that are waiting, counted from their append")
    void waitingRecords(long beforeMs) {
        world.with("flush.ms", "" + beforeMs).start().appendSmall(1).pass(8_000);
        assertThat(world.log().recoveryPoint()).isZero();

        lowerTo(8_000);
        world.pass(500);

        assertThat(world.log().recoveryPoint()).isOne();
    }

    private void lowerTo(long flushMs) {
        world.call(() -> {
            world.log().reconfigure(LogWorld.settings(Map.of("flush.ms", "" + flushMs)));
            return null;
        });
    }
}
