package minibroker.metadata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import minibroker.simulator.SimNode;
import minibroker.simulator.Simulation;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A read barrier")
class ReadBarrierTest {
    private final Simulation simulation = new Simulation(1);
    private final SimNode node = simulation.addNode("broker");
    private final List<Runnable> rounds = new ArrayList<>();
    private final List<Errors> results = new ArrayList<>();
    private ReadBarrier barrier;

    @BeforeEach
    void boot() {
        node.boot(booted -> barrier = new ReadBarrier(booted.loop(), rounds::add));
        simulation.runFor(1);
    }

    @Test
    @DisplayName("serves all callers that arrive during a round with the next one")
    void sharesTheNextRound() {
        inLoop(() -> IntStream.range(0, 100).forEach(i -> barrier.await(1_000, results::add)));

        inLoop(rounds.get(0));
        assertThat(results).containsExactly(Errors.NONE);

        inLoop(rounds.get(1));
        assertThat(results).hasSize(100).containsOnly(Errors.NONE);
        assertThat(rounds).hasSize(2);
    }

    @Test
    @DisplayName("forgets a caller that has timed out")
    void timesOut() {
        inLoop(() -> List.of(100, 200).forEach(timeoutMs -> barrier.await(timeoutMs, results::add)));
        simulation.runFor(200);

        inLoop(rounds.get(0));

        assertThat(results).containsExactly(Errors.REQUEST_TIMED_OUT, Errors.REQUEST_TIMED_OUT);
        assertThat(rounds).hasSize(1);
    }

    @Test
    @DisplayName("ends its round even if a caller throws, and releases the others with the next one")
    void endsItsRound() {
        inLoop(() -> {
            barrier.await(1_000, error -> {
                throw new IllegalStateException("a bug of the caller");
            });
            barrier.await(1_000, results::add);
        });

        inLoop(() -> assertThatIllegalStateException().isThrownBy(rounds.get(0)::run));
        inLoop(rounds.get(1));

        assertThat(results).containsExactly(Errors.NONE);
    }

    private void inLoop(Runnable event) {
        node.loop().submit(event);
        simulation.runFor(1);
    }
}
