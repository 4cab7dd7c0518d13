package brokerfromscratch.lab.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The explanation of a failed check")
class ExplanationsTest {
    private static final CheckResult RANDOM = failed("randomCalls", "1", "");

    @TempDir
    private Path folder;

    @Test
    @DisplayName("stays if random calls have found nothing")
    void alone() throws IOException {
        assertThat(shown(failed("size", "0", "Is it the size?"))).containsExactly("size: Is it the size?");
    }

    @Test
    @DisplayName("gives way to the smallest case if it is only a guess")
    void guess() throws IOException {
        assertThat(shown(failed("size", "0", "Is it the size?"), RANDOM)).containsExactly("randomCalls: ", "size: ");
    }

    @Test
    @DisplayName("comes first if a mistake of the catalogue gives the same value")
    void known() throws IOException {
        assertThat(shown(failed("size", "3", "Is it the size?"), RANDOM))
            .containsExactly("size: Is it the size?", "randomCalls: ");
    }

    @Test
    @DisplayName("comes first if the check has recognized its cause")
    void recognized() throws IOException {
        assertThat(shown(failed("size", "0", "A likely cause: zero"), RANDOM))
            .containsExactly("size: A likely cause: zero", "randomCalls: ");
    }

    @Test
    @DisplayName("names a static field only if objects share something")
    void staticField() throws IOException {
        var field = "A likely cause: the static field `all` keeps its content";
        assertThat(shown(failed("randomCalls", "1", field))).containsExactly("randomCalls: ");
        assertThat(shown(failed("randomCalls", "1", field + "\nA likely cause: objects share some state.")).get(0))
            .contains(field);
    }

    private static CheckResult failed(String method, String got, String suspicion) {
        return CheckResult.planned("TallyCheck", method, "it counts", "", false, 1, false).ended(Status.FAILED, "the count")
            .comparing("2", got).suspecting(suspicion);
    }

    private List<String> shown(CheckResult... checks) throws IOException {
        Files.writeString(Files.createDirectories(folder.resolve("answers/mistakes")).resolve("one-more.yaml"),
            "caughtBy: TallyCheck.size\nmessage: the size\ngot: \"3\"\n");
        return new Explanations(folder.resolve("src/main/java")).thatFit(List.of(checks)).stream()
            .map(check -> check.method() + ": " + check.suspicion()).toList();
    }
}
