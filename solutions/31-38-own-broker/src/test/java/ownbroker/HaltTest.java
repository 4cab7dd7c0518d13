package ownbroker;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The broker's process ends")
@FailsIfStuck
class HaltTest {
    @Test
    @DisplayName("instead of truncating a single broker's entry")
    void onlyCopy() throws Exception {
        var folder = Journals.folderWith("101");

        assertThat(outputOf(Truncation.class, folder)).contains("the leader lacks entries");
        assertThat(Journals.termsOf(new Journal(folder))).isEqualTo("101");
    }

    @Test
    @DisplayName("if another broker uses its journal")
    void locked() throws Exception {
        var folder = Journals.folderWith("1");
        var journal = new Journal(folder);

        assertThat(outputOf(Truncation.class, folder)).contains("another broker uses");
        assertThat(journal.read(0).term()).isEqualTo(1);
    }

    @Test
    @DisplayName("if it can't save a vote")
    void failedDisk() throws Exception {
        var folder = Journals.newFolder();
        Files.createDirectory(folder.resolve("vote.new"));

        assertThat(outputOf(Vote.class, folder)).contains("the disk has failed");
    }

    /** Runs a program that must fail, and returns its output. */
    private static String outputOf(Class<?> program, Path folder) throws Exception {
        var process = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"), program.getName(), folder.toString())
            .redirectErrorStream(true).start();
        var output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as("the exit code after: %s", output).isEqualTo(1);
        return output;
    }

    static final class Truncation {
        public static void main(String[] arguments) throws IOException {
            new Journal(Path.of(arguments[0])).truncate(0);
        }
    }

    static final class Vote {
        public static void main(String[] arguments) throws IOException {
            new Election(Journals.settings(Path.of(arguments[0]), 3)).voteFor(2);
        }
    }
}
