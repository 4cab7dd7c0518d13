package minibroker.metrics;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A histogram")
class HistogramTest {
    @Test
    @DisplayName("gives a percentile that is never too low, and at most a sixteenth too high")
    void isPrecise() {
        for (long micros = 0; micros < 1_000_000_000; micros += 1 + micros / 50) {
            var histogram = new Histogram(0);
            histogram.record(micros * 1_000, 0);
            histogram.record(Long.MAX_VALUE, 0);

            assertThat(histogram.attributes(0).get("50thPercentile").doubleValue()).isBetween(micros / 1e3, micros * 17 / 16e3);
        }
    }

    @Test
    @DisplayName("shows one slow request of a hundred in the 99.9th percentile, but not in the 99th")
    void ranks() {
        var histogram = new Histogram(0);
        for (int i = 0; i < 99; i++) {
            histogram.record(10_000, 0);
        }
        histogram.record(MILLISECONDS.toNanos(700), 0);

        assertThat(histogram.attributes(0)).containsEntry("99thPercentile", 0.01).containsEntry("999thPercentile", 700.0);
    }

    @Test
    @DisplayName("has a request in its percentiles for at least 30 seconds and at most 60, and in its mean for ever")
    void forgets() {
        var histogram = new Histogram(0);
        histogram.record(MILLISECONDS.toNanos(700), SECONDS.toNanos(29));

        assertThat(histogram.attributes(SECONDS.toNanos(59))).containsEntry("99thPercentile", 700.0);
        assertThat(histogram.attributes(SECONDS.toNanos(60))).containsEntry("99thPercentile", 0.0).containsEntry("Mean", 700.0);
    }
}
