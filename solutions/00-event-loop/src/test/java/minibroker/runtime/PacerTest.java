package minibroker.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A pacer")
class PacerTest {
    private final Queue<Runnable> turns = new ArrayDeque<>();
    private final List<Integer> done = new ArrayList<>();
    private long nanos;
    private final Pacer pacer = new Pacer(() -> nanos, turns::add);

    @Test
    @DisplayName("runs steps in order, and continues in the next turn when they have used 10 ms")
    void slowSteps() {
        IntStream.range(0, 5).forEach(step -> pacer.run(() -> {
            done.add(step);
            nanos += 4_000_000;
        }));
        assertThat(done).containsExactly(0, 1, 2);

        turns.remove().run();

        assertThat(done).containsExactly(0, 1, 2, 3, 4);
        assertThat(turns).isEmpty();
    }

    @Test
    @DisplayName("runs the remaining steps after one has failed")
    void failure() {
        assertThatThrownBy(() -> pacer.run(() -> {
            pacer.run(() -> done.add(1));
            throw new IllegalStateException("a bug");
        })).hasMessage("a bug");

        turns.remove().run();

        assertThat(done).containsExactly(1);
    }
}
