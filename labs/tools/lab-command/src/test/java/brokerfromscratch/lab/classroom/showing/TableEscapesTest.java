package brokerfromscratch.lab.classroom.showing;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A line of a CSV file")
class TableEscapesTest {
    @Test
    @DisplayName("has an empty cell for each missing value, so that the others stay in their columns")
    void missing() {
        assertThat(TableEscapes.line(Stream.of(null, 7, null, new BigDecimal("1.50"), null))).isEqualTo(",7,,1.50,\r\n");
    }

    @Test
    @DisplayName("has texts in quotes, and none of them is a formula")
    void texts() {
        assertThat(TableEscapes.line(Stream.of("=1+1", "a \"b\",\nc", "-", "", -1)))
            .isEqualTo("\"'=1+1\",\"a \"\"b\"\", c\",\"-\",\"\",-1\r\n");
    }
}
