package brokerfromscratch.brokers.machine;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("When Maven fails, the explanation")
class MavenTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        Could not create local repository at /m2        | <localRepository>
        Could not transfer x: No space left on device   | The disk is full
        Could not transfer x: Unknown host              | Behind a proxy
        Could not transfer x: Checksum validation       | Behind a proxy
        Could not find artifact x in company            | Behind a proxy
        artifact descriptor: 'modelVersion' is missing  | Delete the artifact
        Checksum validation: no checksums available     | remove --strict-checksums
        Non-parseable POM /my m2/x-1.pom: Expected root | repeat the command: /my m2/x-1.pom
        error reading /m2/x-1.jar; zip END not found    | repeat the command: /m2/x-1.jar
        """)
    @DisplayName("has its error, and what to do")
    void advice(String error, String advice) {
        assertThat(Maven.explanationOf("[INFO] Building\n[ERROR] " + error + " -> [Help 1]\n"))
            .startsWith("[ERROR] " + error + System.lineSeparator()).contains(advice);
    }

    @Test
    @DisplayName("does not blame the network for a mistake in the code, and leaves out Maven's general advice")
    void noGuess() {
        assertThat(Maven.explanationOf("[ERROR] A.java: ';' expected\n[ERROR] -> [Help 1]\n[ERROR] Re-run Maven using -X\n"))
            .isEqualTo("[ERROR] A.java: ';' expected");
    }

    @ParameterizedTest
    @ValueSource(strings = {"[WARNING] Could not transfer .meta/prefixes.txt: 403", "[WARNING] /m2/x.lock: Permission denied",
        "[WARNING] The POM for x is invalid, transitive dependencies will not be available", "[INFO] No space left"})
    @DisplayName("takes no advice from a line that isn't an error")
    void onlyErrors(String line) {
        assertThat(Maven.explanationOf(line + "\n[ERROR] A.java: ';' expected\n")).isEqualTo("[ERROR] A.java: ';' expected");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "[INFO] Building\n[WARNING] slow\n"})
    @DisplayName("is the JVM's own reason if Maven has reported no error")
    void withoutError(String before) {
        assertThat(Maven.explanationOf(before.repeat(20) + "Unrecognized VM option 'MaxPermSize=1g'\n"))
            .isEqualTo("Unrecognized VM option 'MaxPermSize=1g'");
    }
}
