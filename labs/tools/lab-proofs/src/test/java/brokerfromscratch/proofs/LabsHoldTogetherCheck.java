package brokerfromscratch.proofs;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.brokers.machine.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The labs")
@Timeout(3_600)
@Tag("long")
class LabsHoldTogetherCheck {
    private static final Path ROOT = Path.of("../../..").toAbsolutePath().normalize();

    @Test
    @DisplayName("of the small broker have texts that fit their checks")
    void ownBrokerTexts() throws IOException, InterruptedException {
        lab("author", "stages", "--only", "texts");
    }

    @Test
    @DisplayName("of the large broker have texts that fit their checks")
    void texts() throws IOException, InterruptedException {
        lab("author", "verify", "--texts");
    }

    @Test
    @DisplayName("of the recommended course fit their finished layers: starters, checks, moments and answers")
    void firstLabs() throws IOException, InterruptedException {
        lab("author", "verify", "12", "23", "26");
    }

    @Test
    @Tag("release")
    @DisplayName("of the large broker begin with lab 02, which fits its layer")
    void lab02() throws IOException, InterruptedException {
        lab("author", "verify", "02");
    }

    @Test
    @Tag("release")
    @DisplayName("after lab 02 all fit theirs, and their right answers work together in one broker")
    void otherLabs() throws IOException, InterruptedException {
        lab("author", "verify", "--rest");
    }

    @Test
    @DisplayName("of the small broker catch a mistake in each lab")
    void ownBrokerMistakes() throws IOException, InterruptedException {
        lab("author", "stages", "--only", "mistake");              // the book runs our broker as it is before each lab
    }

    @Test
    @DisplayName("of the small broker have a program after each step that passes its checks, and pieces that compile")
    void ownBrokerSteps() throws IOException, InterruptedException {
        lab("author", "stages", "--only", "pieces,after");
    }

    @Test
    @DisplayName("of the small broker have quick tests that accept two answers per task, but no stub or wrong answer")
    void ownBrokerTasks() throws IOException, InterruptedException {
        lab("author", "stages", "--only", "tasks");
    }

    @Test
    @DisplayName("of the small broker can judge a command, such as the jar of our own broker")
    void ownBroker() throws IOException, InterruptedException {
        lab("author", "stages", "32", "--only", "moment", "--command",
            "\"%s\" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -jar solutions/31-38-own-broker/target/own-broker.jar"
                .formatted(Processes.jdk("java")));
    }

    @Test
    @DisplayName("have the starters that the marks in the finished layers make")
    void starters() throws IOException, InterruptedException {
        if (Files.exists(ROOT.resolve(".git"))) {                  // it is git's HEAD that is compared; a learner edits the rest
            lab("author", "starters", "--check");
        }
    }

    @Test
    @DisplayName("can be published with a recording of the book that the published sources have played")
    void published(@TempDir Path folder) throws IOException, InterruptedException {
        var sources = "20-idempotence/src/main/java/minibroker/idempotence";
        var copy = Files.createDirectories(folder.resolve("labs").resolve(sources));
        for (var name : ROOT.resolve("labs").resolve(sources).toFile().list()) {
            Files.copy(ROOT.resolve("solutions").resolve(sources).resolve(name), copy.resolve(name));
        }
        Files.writeString(folder.resolve(".published.json"), "{\"labs\": [\"20\"]}");     // so the clone can stay as it is

        lab("hand-in", "20", "--publish", folder.toString());

        assertThat(Files.readString(folder.resolve("README.md"))).doesNotContain(ROOT.toString(), "the same code")
            .contains("`ProducerState.admit`", "Step 1: ", "\u2713");
        assertThat(Files.readString(folder.resolve("recordings/20-idempotence.svg"))).contains("@keyframes", "log once");
    }

    private static void lab(String... words) throws IOException, InterruptedException {
        var command = Processes.java("-Dlab.root=" + ROOT,
                "-jar", ROOT.resolve("labs/tools/lab-command/target/lab-command.jar").toString());
        command.addAll(List.of(words));
        var builder = new ProcessBuilder(command).directory(ROOT.toFile());
        builder.environment().put("JAVA_TOOL_OPTIONS", "-Duser.language=fa -Duser.region=IR");  // Persian digits must not matter
        var lab = Processes.run(builder);
        assertThat(lab.exitCode()).as("lab %s says:%n%s", String.join(" ", words), withoutWhatHolds(lab.output())).isZero();
    }

    /** Drops the proofs that passed, so that a failure is easy to find. */
    private static String withoutWhatHolds(String said) {
        return said.lines().filter(line -> !line.matches("  holds .*|\\S+ holds: .*"))
            .collect(Collectors.joining(System.lineSeparator()));
    }
}
