package minibroker;

import static org.assertj.core.api.Assertions.assertThatNoException;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The thread that publishes the metrics")
class JmxPublisherTest {
    @Test
    @DisplayName("goes on if the event loop has failed to copy them")
    void copyFails() {
        try (var publisher = new JmxPublisher(() -> CompletableFuture.failedFuture(new OutOfMemoryError("planted")), "")) {
            assertThatNoException().isThrownBy(publisher::refresh);
        }
    }
}
