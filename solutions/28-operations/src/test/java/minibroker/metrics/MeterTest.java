package minibroker.metrics;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A meter")
class MeterTest {
    @ParameterizedTest(name = "every {0} s")
    @ValueSource(ints = {1, 5, 60})
    @DisplayName("loses 63 % of its rate in a quiet minute, however often it is read:")
    void decays(int stepSeconds) {
        var meter = new Meter(0);
        meter.mark(6_000);
        assertThat(meter.oneMinuteRate(SECONDS.toNanos(60))).isEqualTo(100);

        for (int second = 60; second < 120; second += stepSeconds) {
            meter.oneMinuteRate(SECONDS.toNanos(second));
        }

        assertThat(meter.oneMinuteRate(SECONDS.toNanos(120))).isCloseTo(36.8, within(0.1));
        assertThat(meter.attributes(SECONDS.toNanos(120))).containsEntry("Count", 6_000L).containsEntry("MeanRate", 50.0);
    }
}
