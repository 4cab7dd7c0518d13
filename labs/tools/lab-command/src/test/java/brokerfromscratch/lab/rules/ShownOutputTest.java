package brokerfromscratch.lab.rules;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.check.LearnerStackTrace;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The output of a failed quick test")
class ShownOutputTest {
    @ParameterizedTest(name = "{0} printed and {1} logged")
    @CsvSource({"0, 0", "10, 0", "0, 10", "10, 10"})
    @DisplayName("is shown as it is if it fits")
    void fits(int printed, int logged) {
        assertThat(shown(printed, logged, "round")).hasSize(printed + logged).allMatch("printed: round"::equals);
    }

    @ParameterizedTest(name = "{0} printed and {1} logged, of {2} characters")
    @CsvSource({"11, 0, 5, 10", "0, 11, 5, 10", "30, 30, 5, 20", "5, 0, 999, 4", "5, 0, 1500, 3"})
    @DisplayName("ends with one note if lines are left out")
    void tooLong(int printed, int logged, int characters, int fitting) {
        var lines = shown(printed, logged, "x".repeat(characters));

        assertThat(lines).hasSize(fitting + 1).endsWith(RulesProcess.LEFT_OUT).containsOnlyOnce(RulesProcess.LEFT_OUT);
    }

    private static List<String> shown(int printed, int logged, String line) {
        var sent = new ArrayList<RulesMessage.Printed>();
        var watchdog = new RulesWatchdog(message -> {
            if (message instanceof RulesMessage.Printed output) {
                sent.add(output);
            }
        }, () -> { });
        var out = System.out;
        var err = System.err;
        try {
            watchdog.begin(new LearnerStackTrace(Set.of()));
            IntStream.range(0, printed).forEach(any -> System.out.print(line + "\n"));
            IntStream.range(0, logged).forEach(any -> watchdog.log(line));
        } finally {
            watchdog.finish(QuickTest.Result.failed(List.of()), true);
            System.setOut(out);
            System.setErr(err);
        }
        return RulesProcess.shown(sent);
    }
}
