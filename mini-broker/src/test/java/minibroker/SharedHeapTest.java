package minibroker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import minibroker.runtime.HeapReserve;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** LargeRequestsCheck shows that a broker with its own JVM does check its heap. */
@DisplayName("An embedded broker")
class SharedHeapTest {
    @Test
    @DisplayName("doesn't check the heap that it shares, so it finds room for anything")
    void noChecks(@TempDir Path data) throws IOException {
        var settings = Map.of("node.id", "1", "listeners", "PLAINTEXT://127.0.0.1:0", "log.dirs", data.toString());
        try (var broker = EmbeddedBroker.start(BrokerConfig.of(settings))) {
            assertThat(broker.port()).isPositive();
            assertThat(HeapReserve.hasRoomFor(Runtime.getRuntime().maxMemory())).isTrue();
        }
    }
}
