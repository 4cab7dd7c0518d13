package brokerfromscratch.incidents.play;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.Terminal;
import brokerfromscratch.monitoring.Past;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class TextGraphsTest {
    @Test
    @DisplayName("a row tells a gap from 0, and 0 from a little, also in a terminal that has only ASCII")
    void bars() {
        var terminal = new Terminal(System.out, StandardCharsets.US_ASCII);
        var trend = new TextGraphs(new Past(List.of(0L, 10L, 20L, 30L, 40L), List.of(), List.of(), List.of()), terminal);

        assertThat(TextGraphs.suitedTo(terminal, trend.bars(Arrays.asList(0L, 1L, null, 400L, 800L), 800))).isEqualTo("_. -#");
        assertThat(TextGraphs.suitedTo(terminal, trend.bars(Arrays.asList(0L, -1L, null, -400L, 0L), 800))).isEqualTo("_. -_");
    }
}
