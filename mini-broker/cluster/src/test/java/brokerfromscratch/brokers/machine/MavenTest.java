package brokerfromscratch.brokers.machine;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("When Maven fails, the explanation")
class MavenTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        Could not create local repository at /m2        | cannot write to a folder
        Could not transfer x: No space left on device   | The disk is full
        Could not transfer x: Unknown host              | Check your network
        Could not find artifact x in company            | proxy or mirror
        Checksum validation failed, expected <html>     | log in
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

    @Test
    @DisplayName("shows the shell's words if Maven has not even started")
    void notStarted() {
        assertThat(Maven.explanationOf("'mvn' is not recognized\n")).contains("'mvn' is not recognized", "Install Maven");
    }
}
