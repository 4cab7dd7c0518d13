package brokerfromscratch.playground.replication;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

@DisplayName("A link of an earlier release")
@Tag("long")
class ReleasedLinksTest {
    @ParameterizedTest(name = "{0}")
    @CsvFileSource(resources = "/released-links.txt", delimiter = '|')
    @DisplayName("plays the same moves, with the same result")
    void plays(String address, boolean wins, String fact) {
        var game = PlaygroundTest.played(address);

        assertThat(game.address()).hasToString(address);
        assertThat(game.wonAt() >= 0).isEqualTo(wins);
        assertThat(game.now().scene().facts()).contains(fact);
    }
}
