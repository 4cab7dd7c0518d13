package brokerfromscratch.lab.classroom.running;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("What is beyond starter and hints")
class OwnCodeTest {
    private static final String STARTER = "class Search { int floor(long key, int low, int high) { %s } }";
    private static final String HINT = """
        while (high - low > 1) {
            var middle = (low + high) >>> 1;
            if (key(middle) <= key) low = middle; else high = middle;
        }
        Then return the lower end.""";
    private static final String OWN =
        "var best = -1; for (int i = low; i < high; i++) { if (key(i) <= key) best = i; } return best;";

    private final OwnCode own = new OwnCode(Stream.of(STARTER.formatted("throw todo();"), HINT));

    @Test
    @DisplayName("is too short for a note if a hint was typed in and completed")
    void hint() {
        var typed = HINT.replace("low = middle;", "{ low = middle; }").replace("Then return the lower end.", "return low;");

        assertThat(own.fingerprint(STARTER.formatted(typed))).isEmpty();
    }

    @Test
    @DisplayName("is the same with another layout and other comments, and not with other code")
    void same() {
        var print = own.fingerprint(STARTER.formatted(OWN));

        assertThat(print).isPresent()
            .isEqualTo(own.fingerprint("import java.util.List;\n" + STARTER.formatted(OWN.replace("; ", "; // mine\n\t"))))
            .isNotEqualTo(own.fingerprint(STARTER.formatted(OWN.replace("<=", "<"))));
    }
}
