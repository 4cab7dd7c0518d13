package brokerfromscratch.lab.author;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import brokerfromscratch.brokers.machine.Processes;
import brokerfromscratch.lab.Repository;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("An archive of the course")
class ArchiveTest {
    private SmallRepository maker;
    private CleanCopy copy;
    private Path zip;

    @BeforeEach
    void course(@TempDir Path folder) throws IOException {
        maker = SmallRepository.in(folder.resolve("maker"));
        copy = new CleanCopy(maker.repository(), new Repository(folder.resolve("copy")));
        zip = folder.resolve("course.zip");
    }

    @Test
    @DisplayName("has the starter in place of its maker's answer, which stays unchanged")
    void starter() throws IOException {
        var answer = "labs/02-segments/src/main/java/" + SmallRepository.TALLY;
        maker.write(answer, "my answer");

        copy.addSources();
        copy.addStarters();

        assertThat(copy.to().root().resolve(answer)).content(UTF_8).contains("todo(");
        assertThat(maker.path(answer)).usingCharset(UTF_8).hasContent("my answer");
    }

    @Test
    @DisplayName("has the failure tests as they were shipped, whatever its maker has fixed or added")
    void exercise() throws IOException {
        maker.write("labs/failure-tests/lab.yaml", "lab: \"42\"");
        maker.write("labs/failure-tests/judge/src/shipped/shipping/Monitor1.java", "with its bug\n");
        maker.write("labs/failure-tests/src/shipping/Monitor1.java", "fixed");
        maker.write("labs/failure-tests/src/shipping/MyTest.java", "mine");

        copy.addSources();
        copy.addStarters();

        var sources = copy.to().root().resolve("labs/failure-tests/src/shipping");
        assertThat(sources.resolve("Monitor1.java")).usingCharset(UTF_8).hasContent("with its bug");
        assertThat(sources.resolve("MyTest.java")).doesNotExist();
    }

    @Test
    @DisplayName("has the pieces of the small broker, from which lab makes the program of each step")
    void pieces() throws IOException {
        var name = "solutions/31-38-own-broker/pieces/31.yaml";
        maker.write(name, "1: []");

        copy.addSources();

        assertThat(copy.to().root().resolve(name)).usingCharset(UTF_8).hasContent("1: []");
    }

    @ParameterizedTest
    @ValueSource(strings = {".lab/progress.json", "class.csv", "labs/hand-in-02-me.zip", "labs/lab-grades/grades.csv",
        "labs/.idea/workspace.xml", "labs/02-segments/target/lab/results.json", "labs/31-38-own-broker/src/main/java/Log.java"})
    @DisplayName("has no private file, even if its maker has no Git")
    void privateFile(String name) throws IOException {
        maker.write(name, "mine");

        copy.addSources();

        assertThat(copy.to().root().resolve(name)).doesNotExist();
    }

    @Test
    @Tag("long")                                    // it needs Git
    @DisplayName("has the changes to a clone's files, and reports the untracked files that it leaves out")
    void tracked() throws IOException {
        Processes.run(List.of("git", "-C", maker.path("").toString(), "init"));
        Processes.run(List.of("git", "-C", maker.path("").toString(), "add", "."));
        maker.write("book/chapters/02-segments.adoc", "for my class");
        maker.write("labs/exam.txt", "secret");

        assertThat(copy.addSources()).containsExactly("labs/exam.txt");
        assertThat(copy.to().root().resolve("labs/exam.txt")).doesNotExist();
        assertThat(copy.to().root().resolve("book/chapters/02-segments.adoc")).usingCharset(UTF_8).hasContent("for my class");
    }

    @Test
    @DisplayName("has an executable script and the jars, but nothing that belongs to one machine")
    void packed() throws IOException {
        for (var name : List.of("lab", "mini-broker/target/a.jar", "mini-broker/target/a.aot", "target/lab/build.log")) {
            maker.write(name, "");
        }

        CourseZip.write(maker.path(""), zip);

        try (var entries = FileSystems.newFileSystem(zip, Map.of("enablePosixFileAttributes", true))) {
            var course = entries.getPath("broker-from-scratch");
            assertThat(Files.getPosixFilePermissions(course.resolve("lab"))).contains(PosixFilePermission.OTHERS_EXECUTE);
            assertThat(course.resolve("mini-broker/target/a.jar")).exists();
            assertThat(course.resolve("mini-broker/target/a.aot")).doesNotExist();
            assertThat(course.resolve("target")).doesNotExist();
        }
    }

    @Test
    @DisplayName("does not replace an older one if it cannot be completed")
    void failure() throws IOException {
        Files.writeString(zip, "older");

        assertThatIOException().isThrownBy(() -> CourseZip.write(maker.path("missing"), zip));
        assertThat(zip).usingCharset(UTF_8).hasContent("older");
        assertThat(zip.getParent()).isDirectoryNotContaining("glob:**.part");
    }
}
