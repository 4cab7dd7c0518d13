package deploy.image;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("In the image,")
class WitnessCheck {
    private final Witness.Tally tally = new Witness.Tally();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 0   | true  | 2 acknowledged, 0 failed, 0 lost, 0 doubled
            1     | false | 2 acknowledged, 0 failed, 1 lost, 0 doubled
            0 1 1 | false | 2 acknowledged, 0 failed, 0 lost, 1 doubled
            """)
    @DisplayName("the witness succeeds only if each acknowledged number is there once")
    void verdict(String found, boolean succeeds, String verdict) {
        tally.answered(0, 1, null);
        tally.answered(1, 1, null);
        Stream.of(found.split(" ")).map(Integer::valueOf).forEach(tally::found);

        assertThat(tally).hasToString(verdict);
        assertThat(tally.isFlawless()).isEqualTo(succeeds);
    }

    @Test
    @DisplayName("the witness prints what is overdue, a long wait once, and a failure however fast it was")
    void news() {
        tally.answered(1, 5, null);
        assertThat(tally.news(2)).contains("1 records are waiting");
        tally.answered(0, 2_300, null);
        assertThat(tally.news(2)).contains("waited 2.3 s");
        assertThat(tally.news(2)).isEmpty();
        tally.answered(2, 5, new IllegalStateException("refused"));
        assertThat(tally.news(3).orElseThrow()).contains("failed", "refused");
    }

    @Test
    @DisplayName("the witness is in the folder of its package, or Java would not run it from its source")
    void folder() {
        assertThat(Path.of("../../../mini-broker", Witness.class.getName().replace('.', '/') + ".java")).exists();
    }
}
