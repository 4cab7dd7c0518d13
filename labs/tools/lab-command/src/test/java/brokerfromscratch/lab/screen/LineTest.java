package brokerfromscratch.lab.screen;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.screen.Line.Tone;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("In a window of any width,")
class LineTest {
    @ParameterizedTest
    @ValueSource(strings = {"watch", "check 38 --exam", "reset self", "--pace tasks", "jshell 36 --brokers 3", "start 33 STEP"})
    @DisplayName("a command stays on one line")
    void command(String words) {
        var command = LearnerContext.type(words);
        for (int width = 35; width < 90; width++) {
            assertThat(Line.of(Tone.PLAIN, "Before you go on, try this step's example: " + command + ". Then read on.", width))
                .anyMatch(line -> line.text().contains(command));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 10, 19, 20, 39, 40})
    @DisplayName("a caret stays below its character")
    void caret(int wordsBefore) {
        var code = "    " + "abc ".repeat(wordsBefore) + "#" + " abc".repeat(40 - wordsBefore);
        for (int width = 20; width <= 110; width++) {
            var lines = Line.of(Tone.PLAIN, code + "\n" + " ".repeat(code.indexOf('#')) + "^", width);

            assertThat(lines).hasSize(2);
            assertThat(lines.get(0).text().charAt(lines.get(1).text().indexOf('^'))).isEqualTo('#');
        }
    }
}
