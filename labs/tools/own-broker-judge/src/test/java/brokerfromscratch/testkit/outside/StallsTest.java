package brokerfromscratch.testkit.outside;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The stalls of the checks' process")
class StallsTest {
    private long nowMs = 5_000;
    private final Stalls stalls = new Stalls(() -> nowMs);

    @Test
    @DisplayName("don't include ordinary delays, however many there are")
    void ordinary() {
        LongStream.range(0, 100).forEach(any -> totalAfter(150));

        assertThat(stalls.totalMs()).isZero();
    }

    @Test
    @DisplayName("add up, and include one that has only just ended")
    void addUp() {
        totalAfter(400);
        totalAfter(20);

        assertThat(totalAfter(3_000)).isEqualTo(3_400);
    }

    private long totalAfter(long ms) {
        nowMs += ms;
        return stalls.totalMs();
    }
}
