package brokerfromscratch.lab.demo;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.ChildProcess;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.check.Layers;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.Progress;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The finale")
@Tag("long")
@Timeout(600)
class FinaleTest {
    private static final Repository OURS = new Repository(Path.of("../../..").toAbsolutePath().normalize());

    @TempDir
    private Path folder;
    private Repository learners;

    /** The learner's clone has only our jars and a text to count. */
    @BeforeEach
    void copyJars() throws IOException {
        learners = new Repository(folder.resolve("a clone"));
        for (var file : List.of(OURS.listOfJars(), OURS.brokerJar(), OURS.root().resolve("README.md"),
                OURS.root().resolve("book/chapters"))) {
            copy(file, file);
        }
        for (var jar : Layers.classPath(OURS).stream().filter(jar -> jar.startsWith(OURS.root())).toList()) {
            copy(jar, jar);
        }
    }

    @Test
    @DisplayName("shows what the code of each of the six labs did, and ends the route")
    void allSix() throws Exception {
        solve(Course.of(OURS).routes().get(0).labs());

        assertThat(finale(0)).containsSubsequence("let it wait (lab 06)", "its partitions (lab 07)", "the controller, is killed",
            "of the votes (lab 17)", "this batch already (lab 20)", "cut off its tail (lab 02)",
            "This is the end of the short route", "0 acknowledged lines lost").contains("all three are in sync (lab 13)");
        assertThat(Progress.of(learners).isFinalePassed(Course.of(learners).routes().get(0))).isTrue();
    }

    @Test
    @DisplayName("fails with code that stores a batch twice, and says for which labs our code stood in")
    void broken() throws Exception {
        solve(List.of("20"));
        var file = Course.of(learners).lab("20").sources().resolve("ProducerBatches.java");
        Files.writeString(file, Files.readString(file).replace("return batch.asDuplicate();", "return AppendDecision.ACCEPT;")
            .replace("return next(expectedSequence(), baseSequence);", "return AppendDecision.ACCEPT;"));

        assertThat(finale(1)).contains("BROKEN: with your code", "our code stood in for lab 02, lab 06, lab 07, lab 13, lab 17.")
            .doesNotContain("this batch already", "(lab 17)", "This is the end");
    }

    private void solve(List<String> labs) throws IOException {
        for (var number : Course.of(OURS).routes().get(0).labs()) {
            var lab = Course.of(OURS).lab(number);
            copy(lab.home().resolve("lab.yaml"), lab.home().resolve("lab.yaml"));
            copy(lab.finishedRoot(), lab.finishedRoot());
            if (labs.contains(number)) {
                copy(lab.finishedRoot(), lab.sourceRoot());
                Progress.of(learners).checked(lab.file(), Map.of(1, true, 2, true, 3, true));
                Progress.of(learners).momentChecked(lab.file(), true);
            }
        }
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
