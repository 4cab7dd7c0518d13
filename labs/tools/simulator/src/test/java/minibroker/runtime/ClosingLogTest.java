package minibroker.runtime;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

import static minibroker.runtime.ClosingLog.INTERVAL_NANOS;
import static minibroker.runtime.ClosingLog.MOST_LINES;
import static org.assertj.core.api.Assertions.assertThat;

@DisplayName("The log of closed connections")
class ClosingLogTest {
    private final List<String> lines = new ArrayList<>();
    private final ClosingLog log = new ClosingLog(-5, lines::add);

    @Test
    @DisplayName("has a few lines a minute, and then the number of those that were left out")
    void isLimited() {
        for (int i = 0; i < 1_000; i++) {
            log.closed("c" + i, "nonsense", i);
        }
        assertThat(lines).hasSize(MOST_LINES).first().isEqualTo("closed connection c0: nonsense");

        log.closed("later", "nonsense", INTERVAL_NANOS);
        assertThat(lines).hasSize(MOST_LINES + 2).contains("closed connection later: nonsense")
                .element(MOST_LINES).asString().contains(" " + (1_000 - MOST_LINES) + " more ");
    }

    @Test
    @DisplayName("quotes a peer in one line of moderate length")
    void isNotWrittenByPeers() {
        log.closed("c", "topic\nERROR all is lost" + "!".repeat(10_000), 0);
        assertThat(lines).singleElement().asString().startsWith("closed connection c: topic?ERROR").hasSizeLessThan(400);
    }
}
