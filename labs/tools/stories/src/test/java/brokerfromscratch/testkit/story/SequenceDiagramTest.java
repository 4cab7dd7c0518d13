package brokerfromscratch.testkit.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The lanes of a trace")
class SequenceDiagramTest {
    private static final String SENT = "1.000000 ms  n1  send  10.0.0.1:50000-10.0.0.2:9092-0  87  crc 0a1b2c3d";
    private static final String SENT_ON_ANOTHER = "1.500000 ms  n1  send  10.0.0.1:50001-10.0.0.2:9092-2  87  crc 0a1b2c3d";
    private static final String ARRIVED = "2.000000 ms  n2  frame  10.0.0.2:9092-10.0.0.1:50000-1  87  crc 0a1b2c3d";

    @Test
    @DisplayName("lead an arrow from where a frame was sent to where it arrived")
    void arrow() {
        assertThat(svg(SENT, ARRIVED)).containsOnlyOnce("<line ").contains("y1=\"11\" x2").contains("y2=\"33\"");
    }

    @Test
    @DisplayName("take no frame of one connection for the same bytes of another")
    void connections() {
        assertThat(svg(SENT_ON_ANOTHER, ARRIVED)).doesNotContain("<line ");
        assertThat(svg(SENT, SENT_ON_ANOTHER, ARRIVED)).containsOnlyOnce("<line ").contains("y1=\"11\"");
    }

    @Test
    @DisplayName("show no arrow for a frame that never arrived")
    void lost() {
        assertThat(svg(SENT)).doesNotContain("<line ").contains(">n1</text>");
    }

    @Test
    @DisplayName("are read from any trace, with a decimal comma too, and a note stands in its lane without the word")
    void readsLines() {
        assertThat(TraceLine.parse("   12,340000 ms  disk     append   log.segment  87  crc 0a1b2c3d"))
                .isEqualTo(new TraceLine("12,340000", "disk", "append", "log.segment  87  crc 0a1b2c3d"));
        assertThat(TraceLine.parse("    0.000000 ms  story    note     three < four").inWords()).isEqualTo("three < four");
        assertThat(svg("    0.000000 ms  story    note     three < four")).contains("three &lt; four");
    }

    @Test
    @DisplayName("leave no column to the story if it reports messages: its notes are in rows across all columns")
    void messages() {
        assertThat(svg("1.0 ms  story  note  1. broker 1 starts", "2.0 ms  broker-1  note  -> broker-2 vote request"))
                .contains(">broker-1</text>", ">1. broker 1 starts</text>").doesNotContain(">story</text>");
    }

    private static String svg(String... lines) {
        return new SequenceDiagram(List.of(lines).stream().map(TraceLine::parse).toList()).svg();
    }
}
