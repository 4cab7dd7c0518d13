package brokerfromscratch.checks.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import minibroker.simulator.Simulation;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A throttled move, in virtual time,")
@Tag("long")
class ThrottledMoveCheck {
    private static final int SECONDS = 30;

    private final Simulation simulation = new Simulation(1);
    private final SimulatedQueue operator = new SimulatedQueue(new SimulatedCluster(simulation, new SplittableRandom(1)), 1);

    @ParameterizedTest(name = "throttled by {0}: {1} bytes per second, batches of {2} bytes, {3} partitions")
    @CsvSource(textBlock = """
            leader,          30000,   1600,  1
            follower,        30000,   1600,  1
            leader follower, 30000, 150000,  1
            leader,          30000,    900, 60
            follower,        30000,    900, 60
            """)
    @DisplayName("gets 80 to 110 % of its rate over half a minute, and sends little else")
    void rate(String sides, int bytesPerSecond, int batchBytes, int partitions) {
        var allowed = (long) SECONDS * bytesPerSecond;
        var move = new ThrottledMove(operator, "history", partitions);
        move.fill(2 * allowed, batchBytes);
        move.throttle(sides, bytesPerSecond);

        move.start();
        simulation.runFor(SECONDS * 1_000);

        assertThat(100 * move.copiedBytes() / allowed).as("percent that arrive").isBetween(80L, 110L);
        assertThat(100 * move.bytesOnTheWire() / allowed).as("percent that are sent").isLessThan(140);
    }

    @Test
    @DisplayName("copies several partitions with each Fetch, even if both sides choose which ones")
    void manySmallPartitions() {
        var move = new ThrottledMove(operator, "history", 30);
        move.fill(300_000, 100);
        move.throttle("leader follower", 100_000_000);

        move.start();

        assertThat(simulation.runUntil(() -> move.copiedBytes() >= 300_000, 100)).isTrue();
    }

    @Test
    @DisplayName("does not pay for the last batch of a throttle that was removed")
    void earlierThrottle() {
        var earlier = new ThrottledMove(operator, "earlier", 1);
        earlier.fill(200_000, 100_000);
        earlier.throttle("follower", 1_000);
        earlier.start();
        operator.ask(MoveRequests.throttle("earlier", "follower", "", Long.MAX_VALUE));
        simulation.runFor(1_000);
        var move = new ThrottledMove(operator, "history", 1);
        move.fill(1_000, 100);
        move.throttle("follower", 1_000);

        move.start();

        assertThat(simulation.runUntil(() -> move.copiedBytes() >= 1_000, 2_000)).isTrue();
    }
}
