package workbook.tables;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The input")
class InputTest {
    @Test
    @DisplayName("has temperatures as decimal numbers, with or without blanks around them")
    void hasTemperatures() {
        assertThat(List.of("-18", "+4.5", " -18.25\r")).allMatch(Reading::isTemperature);
        assertThat(Arrays.asList(null, "", "NaN", "Infinity", "-18,2", "18f", "1e999")).noneMatch(Reading::isTemperature);
    }

    @Test
    @DisplayName("has rows with a cargo and a limit; any other row counts as missing")
    void hasRows() {
        assertThat(Container.parse(" frozen fish  -15\r")).isEqualTo(new Container("frozen fish", -15));
        assertThat(Arrays.asList(null, "", "fish", "-15", "fish cold")).allMatch(row -> Container.parse(row) == null);
    }
}
