package brokerfromscratch.lab.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Of the failures of a step, the first one shown is")
class ExplanationsTest {
    @Test
    @DisplayName("the smallest random case, if the first named check has only facts")
    void smallestCase() {
        assertThat(shown(failed("size", "There are two."), failed("age", "A likely cause: zero"), failed("randomCalls", "")))
            .containsExactly("randomCalls", "size", "age");
    }

    @Test
    @DisplayName("the first named check, if it has recognized a cause")
    void recognized() {
        assertThat(shown(failed("size", "There are two.\nA likely cause: zero"), failed("randomCalls", "")))
            .containsExactly("size", "randomCalls");
    }

    @Test
    @DisplayName("the smallest random case, if both name the same cause")
    void sameCause() {
        var field = "A likely cause: the static field `all` keeps its content";
        assertThat(shown(failed("size", field), failed("randomCalls", field))).containsExactly("randomCalls", "size");
    }

    private static CheckResult failed(String method, String suspicion) {
        return CheckResult.planned("TallyCheck", method, "it counts", "", false, 1, false).ended(Status.FAILED, "the count")
            .comparing("2", "1").suspecting(suspicion);
    }

    private static List<String> shown(CheckResult... checks) {
        return Explanations.bestFirst(List.of(checks)).stream().map(CheckResult::method).toList();
    }
}
