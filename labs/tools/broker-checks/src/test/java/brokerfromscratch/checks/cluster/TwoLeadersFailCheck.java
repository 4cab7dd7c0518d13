package brokerfromscratch.checks.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.testkit.replication.ReplicatedPartition;
import java.util.function.Function;
import minibroker.simulator.Simulation;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * The failure with which the chapter begins. All three brokers have the record, and the producer has its acknowledgement. Then
 * two leaders fail, one shortly after the other.
 *
 * <pre>
 *   broker 1   leads, x is on all replicas: acknowledged      ✗
 *   broker 2   has x                                          leads          ✗
 *   broker 3   has x, but does not know that it is committed  follows 2 …    leads: does it still have x?
 * </pre>
 */
@DisplayName("When two leaders fail, an acknowledged record")
class TwoLeadersFailCheck {
    @Test
    @DisplayName("is lost if followers truncate to the high watermark")
    void toTheHighWatermark() {
        var partition = twoLeadersFail(ReplicatedPartition::truncatingToHighWatermark);
        assertThat(partition.lostBy(3)).containsExactly("x at offset 0");
    }

    @Test
    @DisplayName("is still there if followers compare leader epochs")
    void byEpochs() {
        var partition = twoLeadersFail(ReplicatedPartition::comparingEpochs);
        assertThat(partition.lostBy(3)).isEmpty();
    }

    private static ReplicatedPartition twoLeadersFail(Function<Simulation, ReplicatedPartition> brokers) {
        var simulation = new Simulation(14);
        var partition = brokers.apply(simulation);
        simulation.runFor(1_000);
        partition.send("x");
        simulation.runUntil(() -> !partition.acknowledged().isEmpty(), 1_000);

        partition.kill(1);
        simulation.runUntil(() -> partition.isFollowing(3, 2), 1_000);
        partition.kill(2);
        simulation.runFor(1_000);
        assertThat(partition.state().leader()).isEqualTo(3);
        return partition;
    }
}
