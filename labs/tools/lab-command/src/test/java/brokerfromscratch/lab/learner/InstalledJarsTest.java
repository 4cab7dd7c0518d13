package brokerfromscratch.lab.learner;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.course.InstalledJars;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("Maven's local repository")
class InstalledJarsTest {
    private SmallCourse course;

    @BeforeEach
    void project(@TempDir Path root) throws IOException {
        course = new SmallCourse(root);
        for (var module : List.of(".", "solutions", "labs/tools/lab-testkit")) {
            course.write(module + "/pom.xml", module);
        }
    }

    @Test
    @DisplayName("gets the sources of all given classes, but no file that contains a lesson")
    void sources() throws IOException {
        built("solutions/02-segments", "solution-02-segments");
        built("solutions/05-metadata", "solution-05-metadata");
        built("labs/tools/simulator", "simulator");
        course.write("labs/07-groups/src/test/java/brokerfromscratch/testkit/Fixture.java", "");
        course.write("labs/07-groups/src/test/java/minibroker/JoinCheck.java", "");

        InstalledJars.update(course.repository());

        for (var artifact : List.of("solution-02-segments", "solution-05-metadata", "simulator")) {
            assertThat(sourcesOf(artifact)).as(artifact).containsExactly("minibroker/Given.java");
        }
        assertThat(sourcesOf("testkit")).containsExactly("brokerfromscratch/testkit/Fixture.java");
    }

    @Test
    @DisplayName("gets the jars and poms of this clone, even if another clone has left newer ones")
    void anotherClone() throws IOException {
        built("labs/tools/simulator", "simulator");
        InstalledJars.update(course.repository());
        var others = Files.writeString(installed("simulator", ".jar"), "more");
        Files.setLastModifiedTime(others, FileTime.from(Instant.now().plusSeconds(9)));

        InstalledJars.update(course.repository());

        assertThat(installed("simulator", ".jar")).hasContent("ours");
        assertThat(installed("simulator", ".pom")).hasContent("labs/tools/simulator");
        assertThat(installed("solutions", ".pom")).hasContent("solutions");
    }

    private void built(String module, String artifact) throws IOException {
        course.write(module + "/pom.xml", module);
        course.write(module + "/src/main/java/minibroker/Given.java", "class Given {}");
        course.write(module + "/target/" + artifact + "-6-SNAPSHOT.jar", "ours");
    }

    private Path installed(String artifact, String ending) {
        return course.localRepository().resolve("brokerfromscratch/%1$s/6-SNAPSHOT/%1$s-6-SNAPSHOT".formatted(artifact) + ending);
    }

    private List<String> sourcesOf(String artifact) throws IOException {
        try (var jar = new ZipFile(installed(artifact, "-sources.jar").toFile())) {
            return jar.stream().map(ZipEntry::getName).toList();
        }
    }
}
