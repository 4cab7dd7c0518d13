package brokerfromscratch.lab.course;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.WrongUse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The course")
class CourseTest {
    @TempDir
    private Path root;
    private Repository repository;
    private Course course;

    @BeforeEach
    void open() {
        repository = new Repository(root);
        course = Course.of(repository);
    }

    @Test
    @DisplayName("has the labs 00 to 41, and no name twice")
    void table() {
        assertThat(course.labs()).extracting(CourseLab::lab)
            .containsExactlyInAnyOrderElementsOf(IntStream.rangeClosed(0, 41).mapToObj("%02d"::formatted).toList());
        assertThat(course.labs()).extracting(CourseLab::name).doesNotHaveDuplicates();
        assertThat(course.labs()).allSatisfy(lab -> assertThat(lab.learn()).isNotBlank());
    }

    @Test
    @DisplayName("goes on in the order of its parts, not in that of the numbers")
    void next() throws IOException {
        yaml("labs/01-records/lab.yaml");
        yaml("labs/30-next-generation-groups/lab.yaml");
        yaml("labs/39-queues/lab.yaml");

        assertThat(course.next("38", Progress.of(repository))).contains("30");
        assertThat(course.next("30", Progress.of(repository))).contains("39");
        assertThat(course.next("39", Progress.of(repository))).contains("01");
    }

    @ParameterizedTest(name = "{0}")
    @ValueSource(strings = {"2", "02", "segments", "02-segments", "Segments"})
    @DisplayName("finds a lab by its number, its name or both")
    void names(String typed) {
        assertThat(course.lab(typed).folder()).isEqualTo("02-segments");
    }

    @ParameterizedTest(name = "{0}")
    @ValueSource(strings = {"segmants", "99", "002", "", "02-", "-2"})
    @DisplayName("calls anything else wrong use, and says how to list the labs")
    void unknown(String typed) throws IOException {
        yaml("labs/01-records/lab.yaml");
        assertThatThrownBy(() -> course.lab(typed)).isInstanceOf(WrongUse.class)
            .hasMessageContaining("no lab '" + typed + "'").hasMessageEndingWith("lab --all");
    }

    @Test
    @DisplayName("says of a lab without lab.yaml that it is planned, and whose layer is used until then")
    void planned() throws IOException {
        assertThatThrownBy(() -> course.lab("03").file()).isInstanceOf(LabException.class)
            .hasMessage("lab 03-partition-log is planned. Labs that exist: none yet");
        Files.createDirectories(root.resolve("solutions/03-partition-log/src/main/java"));
        assertThatThrownBy(() -> course.lab("03").file()).hasMessageContaining("the broker uses its finished layer");
        Files.createDirectories(root.resolve("labs/03-partition-log"));
        assertThatThrownBy(() -> course.lab("03").file()).hasMessageContaining("its folder has no lab.yaml yet");
    }

    @Test
    @DisplayName("means the current lab when none is typed, and asks for one when none is open")
    void current() throws IOException {
        yaml("labs/01-records/lab.yaml");
        var progress = Progress.of(repository);
        assertThatThrownBy(() -> course.labOrCurrent(null, progress)).isInstanceOf(LabException.class)
            .hasMessageContaining("no lab is in progress").hasMessageContaining("start 01");

        progress.started("05");
        assertThat(course.labOrCurrent(null, progress).name()).isEqualTo("produce");
        assertThat(course.labOrCurrent("6", progress).name()).isEqualTo("fetch");
    }

    @ParameterizedTest(name = "{0}")
    @ValueSource(strings = {"labs/README.md", "book/index.adoc", "book/parts/viii-opening.adoc"})
    @DisplayName("has one step after the demo, and the first pages name it in the words of the command")
    void afterTheDemo(String page) throws IOException {
        var plain = Files.readString(Path.of("../../..", page)).replaceAll("[`*]", "").replaceAll("\\s+", " ");

        assertThat(plain.replace("./", "")).containsIgnoringCase(Course.firstStep().replace("./", ""));
    }

    @Test
    @DisplayName("begins with a command that stands in the README's first section, after the demo and the tests")
    void inTheReadme() throws IOException {
        var top = Files.readString(Path.of("../../../README.md")).replace("\r", "").split("\n## ")[0];

        assertThat(top).containsSubsequence("\n./lab demo\nmvn verify\n", "`./lab start --tasks`", OwnBrokerLab.IDE_FOLDER);
    }

    private void yaml(String path) throws IOException {
        Files.createDirectories(root.resolve(path).getParent());
        Files.writeString(root.resolve(path), """
            {lab: "01", name: records, learn: bytes, steps: [
              {number: 1, title: One, kind: core, minutes: 5, file: A.java},
              {number: 2, title: Two, kind: stretch, minutes: 5, file: A.java}]}""");
    }
}
