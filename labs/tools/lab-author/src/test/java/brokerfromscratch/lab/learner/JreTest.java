package brokerfromscratch.lab.learner;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.brokers.machine.Processes;
import brokerfromscratch.lab.explore.DoctorTrials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("long")
@DisplayName("The lab command on a JRE, in a folder that is built")
class JreTest {
    @TempDir
    private static Path runtime;

    @TempDir
    private Path root;

    /** Like Debian's JRE, this one has the tools' modules, but not the program jshell. */
    @BeforeAll
    static void link() throws IOException {
        var jlink = Processes.run(List.of(Processes.jdk("jlink"), "--add-modules", "java.se,jdk.httpserver,jdk.jshell",
            "--output", runtime.resolve("jre").toString()));
        assertThat(jlink.exitCode()).as(jlink.output()).isZero();
        Files.deleteIfExists(runtime.resolve("jre/bin/jshell"));
        Files.deleteIfExists(runtime.resolve("jre/bin/jshell.exe"));
    }

    @ParameterizedTest(name = "lab {0}")
    @CsvSource(delimiter = '|', textBlock = """
        start --tasks | 3 | is a JRE: it has no compiler
        check 02      | 3 | is a JRE: it has no compiler
        doctor        | 1 | is a JRE without a compiler
        --route       | 0 | scratch
        """)
    @DisplayName("either works without a compiler or names the cause")
    void noCompiler(String typed, int exitCode, String expected) throws Exception {
        try (var computer = new Computer(root)) {
            var lab = lab("java.se,jdk.httpserver", typed);

            assertThat(lab.output()).contains(expected).doesNotContain("\tat ", "firewall");
            assertThat(lab.exitCode()).isEqualTo(exitCode);
        }
    }

    @Test
    @DisplayName("asks for a JDK if only the program jshell is missing")
    void noJShell() throws Exception {
        var modules = "java.se,jdk.httpserver,jdk.jshell";

        assertThat(lab(modules, "doctor").output()).containsPattern("fail +JShell +is missing, because this Java is a JRE");
        try (var computer = new Computer(root)) {
            assertThat(lab(modules, "jshell").output()).contains("it has no jshell", "Install a JDK").hasLineCount(2);
        }
    }

    private Processes.Ended lab(String modules, String typed) throws IOException {
        var main = typed.equals("doctor") ? DoctorTrials.class.getName() : "brokerfromscratch.lab.main.Lab";
        var command = Processes.java("--limit-modules", modules, "-Dlab.root=" + root,
            "-cp", System.getProperty("java.class.path"), main);
        command.set(0, runtime.resolve("jre/bin/java").toString());
        command.addAll(List.of(typed.split(" ")));
        return Processes.run(command);
    }
}
