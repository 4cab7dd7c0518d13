package brokerfromscratch.lab.demo;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.ChildProcess;
import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.check.Fingerprint;
import brokerfromscratch.lab.check.Layers;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.Progress;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The finale")
@Timeout(600)
@Tag("release")
class FinaleTest {
    private static final Repository OURS = new Repository(Path.of("../../..").toAbsolutePath().normalize());
    private static final List<String> LABS = List.of("02", "06", "07", "10", "12", "13", "17", "20", "23", "40", "41");

    @TempDir
    private Path folder;
    private Repository learners;

    /** The learner's clone has only our jars and a text to count. */
    @BeforeEach
    void copyJars() throws IOException {
        learners = new Repository(folder.resolve("a clone"));
        for (var file : List.of(OURS.listOfJars(), OURS.brokerJar(), OURS.plainCommandJar(), OURS.root().resolve("README.md"),
                OURS.root().resolve("book/chapters"))) {
            copy(file, file);
        }
        for (var jar : Layers.classPath(OURS).stream().filter(jar -> jar.startsWith(OURS.root())).toList()) {
            copy(jar, jar);
        }
    }

    @Test
    @DisplayName("shows what the code of each lab did, and ends the short route and that for applications")
    void bothRoutes() throws Exception {
        solve(LABS);
        saveAsGreen(LABS);

        assertThat(finale(0)).containsSubsequence("the controller, is killed", "became the controller (lab 17)", "has the key",
            "waiting requests (lab 06)", "copied it (lab 13)", "already had this batch (lab 20)", "last commit (lab 07)",
            "cut off its tail (lab 02)", "The rule of lab 14", "none had two winners", "silent since", "the leader is killed",
            "dead-letter topic once", "exact average", "Gateway ", "WordCountTopology 1", "HourlyAverages 1", "Framing ",
            "This is the end of the short route", "0 acknowledged lines lost")
            .contains("all three are in sync (lab 13)", "SilentContainers ").doesNotContain("stood in", "no call", "handleError");
        assertThat(Course.of(learners).routes().subList(0, 2)).allMatch(each -> each.isFinalePassed(Progress.of(learners)));
        assertThat(PassedFinale.read(learners).orElseThrow().sources()).containsOnlyKeys(LABS);
    }

    @Test
    @DisplayName("fails with code that stores a batch twice, even if it counts as green, and says where our code stood in")
    void broken() throws Exception {
        solve(List.of("20"));
        acceptDuplicates();
        saveAsGreen(List.of("20"));

        assertThat(finale(1)).contains("BROKEN: with your code", "code stood in for lab 02, lab 06, lab 07, lab 13, lab 17.")
            .doesNotContain("already had this batch", "(lab 17)", "This is the end");
    }

    @Test
    @DisplayName("checks code that has changed, and does not begin while it is red")
    void changed() throws Exception {
        solve(List.of("20"));
        saveAsGreen(List.of("20"));
        acceptDuplicates();

        assertThat(finale(1)).contains("Step 1 is no longer green", "the finale can't start");
        assertThat(finale(1)).contains("the finale can't start").doesNotContain("Checking");
    }

    private void acceptDuplicates() throws IOException {
        var file = Course.of(learners).lab("20").sources().resolve("ProducerBatches.java");
        Files.writeString(file, Files.readString(file).replace("return batch.asDuplicate();", "return AppendDecision.ACCEPT;")
            .replace("return next(expectedSequence(), baseSequence);", "return AppendDecision.ACCEPT;"));
    }

    private void solve(List<String> labs) throws IOException {
        for (var number : LABS) {
            var lab = Course.of(OURS).lab(number);
            for (var path : List.of(lab.home().resolve("lab.yaml"), lab.home().resolve("signatures.txt"), lab.checks(),
                    lab.finishedRoot())) {
                copy(path, path);
            }
            if (labs.contains(number)) {
                copy(lab.finishedRoot(), lab.sourceRoot());
            }
        }
    }

    private void saveAsGreen(List<String> labs) throws IOException {
        var entries = labs.stream().map(Course.of(learners)::lab).map(lab -> """
            "%s": {"edition": %s, "started": "once", "finished": "once", "green": [1, 2, 3],
                "checked": {"1": "%3$s", "2": "%3$s", "3": "%3$s"}}"""
            .formatted(lab.lab(), lab.file().edition(), Fingerprint.of(lab.sourceRoot())));
        Folders.write(learners.learner().resolve("progress.json"),
            entries.collect(Collectors.joining(",", "{\"labs\": {", "}}")));
    }

    /** Copies a file or a folder. Both paths are in our repository, and the second one stands for that place in the clone. */
    private void copy(Path from, Path to) throws IOException {
        try (var files = Files.walk(from)) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                var copy = learners.root().resolve(OURS.root().relativize(to)).resolve(from.relativize(file));
                Files.createDirectories(copy.getParent());
                Files.write(copy, Files.readAllBytes(file));
            }
        }
    }

    /** Returns the output in one line. */
    private String finale(int exitCode) throws IOException, InterruptedException {
        var process = new ProcessBuilder(ChildProcess.java(System.getProperty("java.class.path"),
            List.of("-Dlab.root=" + learners.root()), "brokerfromscratch.lab.main.Lab",
            List.of("demo", "--mine", "--brokers", "3"))).redirectErrorStream(true).start();
        var said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(said).isEqualTo(exitCode);
        return said.replaceAll("\\s+", " ");
    }
}
