package minibroker.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The log of unexpected exceptions")
class FailureLimitTest {
    private final FailureLimit limit = new FailureLimit();

    @Test
    @DisplayName("shows a repeated one once a minute, and another one immediately")
    void repeated() {
        assertThat(limit.admits(thrownAt(1), 0)).isTrue();
        assertThat(limit.admits(thrownAt(1), 1)).isFalse();
        assertThat(limit.admits(thrownAt(2), 2)).isTrue();
        assertThat(limit.admits(thrownAt(1), ClosingLog.INTERVAL_NANOS)).isTrue();
    }

    @Test
    @DisplayName("has a limit for different ones, too")
    void different() {
        assertThat(IntStream.range(0, 100).filter(line -> limit.admits(thrownAt(line), 0))).hasSize(FailureLimit.MOST_FAILURES);
    }

    private static Throwable thrownAt(int line) {
        var failure = new IllegalStateException();
        failure.setStackTrace(new StackTraceElement[] {new StackTraceElement("Handler", "handle", "Handler.java", line)});
        return failure;
    }
}
