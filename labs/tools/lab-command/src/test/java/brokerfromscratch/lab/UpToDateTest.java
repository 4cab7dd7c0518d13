package brokerfromscratch.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("What was built is up to date")
class UpToDateTest {
    private static final FileTime BUILT = FileTime.fromMillis(1_000_000_000_000L);
    private static final FileTime BEFORE = FileTime.fromMillis(BUILT.toMillis() - 1);
    private static final FileTime AFTER = FileTime.fromMillis(BUILT.toMillis() + 1);
    private static final String ASSERTION = "labs/tools/assertions/src/main/java/Expect.java";
    private static final String FIXTURE = "labs/17-raft-election/src/test/java/brokerfromscratch/testkit/election/Voter.java";

    @TempDir
    private Path root;
    private Repository repository;

    @BeforeEach
    void allIsBuilt() throws IOException {
        repository = new Repository(root);
        for (var source : List.of("pom.xml", "mini-broker/pom.xml", "labs/tools/lab-command/pom.xml", "solutions/02-segments/pom.xml",
            "solutions/02-segments/src/main/java/Segment.java", "solutions/02-segments/src/main/java/Index.java",
            "solutions/02-segments/src/test/java/SegmentTest.java", "mini-broker/target/mini-broker.jar",
            "labs/tools/lab-command/target/lab-command.jar", "target/lab/built", ASSERTION, FIXTURE,
            root.relativize(repository.testkitJar()).toString(), root.relativize(repository.listOfJars()).toString())) {
            Files.createDirectories(root.resolve(source).getParent());
            create(root.resolve(source));
        }
        setBefore(root);
        Files.setLastModifiedTime(repository.buildStamp(), BUILT);
    }

    @Test
    @DisplayName("if every source is older than the build")
    void older() throws IOException {
        assertThat(UpToDate.check(repository)).isTrue();
    }

    @Test
    @DisplayName("not if a source of a layer or of the testkit is newer, be it code or a pom")
    void newer() throws IOException {
        var sources = List.of("solutions/02-segments/src/main/java/Segment.java", "solutions/02-segments/pom.xml", "pom.xml",
            ASSERTION, FIXTURE);
        for (var source : sources) {
            Files.setLastModifiedTime(root.resolve(source), AFTER);
            assertThat(UpToDate.check(repository)).as(source).isFalse();
            Files.setLastModifiedTime(root.resolve(source), BEFORE);
        }
        assertThat(UpToDate.check(repository)).isTrue();
    }

    @Test
    @DisplayName("not if a source was deleted")
    void deleted() throws IOException {
        Files.delete(root.resolve("solutions/02-segments/src/main/java/Index.java"));

        assertThat(UpToDate.check(repository)).isFalse();
    }

    @Test
    @DisplayName("also if a source that was built has a time in the future, as an archive from another time zone leaves it")
    void inTheFuture() throws IOException {
        var tomorrow = FileTime.from(Instant.now().plus(1, ChronoUnit.DAYS));
        for (var part : List.of("book", "slides")) {
            Files.createDirectories(root.resolve(part));
        }
        for (var source : List.of("pom.xml", "solutions/02-segments/src/main/java", "mini-broker/pom.xml")) {
            Files.setLastModifiedTime(root.resolve(source), tomorrow);
        }
        assertThat(UpToDate.check(repository)).isFalse();

        Build.correctTimes(root, repository.buildStamp());

        assertThat(UpToDate.check(repository)).isTrue();
    }

    @Test
    @DisplayName("whatever happens to tests, which are not in the jars")
    void testsDoNotCount() throws IOException {
        Files.setLastModifiedTime(root.resolve("solutions/02-segments/src/test/java/SegmentTest.java"), AFTER);

        assertThat(UpToDate.check(repository)).isTrue();
    }

    @Test
    @DisplayName("not if a jar is missing or empty")
    void missing() throws IOException {
        Files.delete(repository.brokerJar());
        assertThat(UpToDate.check(repository)).isFalse();

        Files.createFile(repository.brokerJar());
        assertThat(UpToDate.check(repository)).isFalse();

        create(repository.brokerJar());
        assertThat(UpToDate.check(repository)).isTrue();

        Files.delete(repository.testkitJar());
        assertThat(UpToDate.check(repository)).isFalse();
    }

    @Test
    @DisplayName("after mvn verify, which leaves no stamp, if every source is older than every jar")
    void builtByMaven() throws IOException {
        Files.delete(repository.buildStamp());
        Build.jars(root).forEach(jar -> jar.setLastModified(AFTER.toMillis()));
        Files.setLastModifiedTime(root.resolve(ASSERTION), BUILT);
        assertThat(UpToDate.check(repository)).isTrue();

        Files.setLastModifiedTime(repository.brokerJar(), BEFORE);
        assertThat(UpToDate.check(repository)).isFalse();
    }

    @Test
    @DisplayName("not if our own first build has not ended well")
    void unfinished() throws IOException {
        Files.move(repository.buildStamp(), root.resolve("target/lab/building"));

        assertThat(UpToDate.check(repository)).isFalse();
    }

    @Test
    @DisplayName("for authors only if their commands were built after the last change of these and of the lab command")
    void forAuthors() throws IOException {
        assertThat(UpToDate.checkForAuthors(repository)).isFalse();

        Files.createFile(repository.authorsStamp());
        Files.setLastModifiedTime(repository.authorsStamp(), BUILT);
        assertThat(UpToDate.checkForAuthors(repository)).isTrue();

        Files.setLastModifiedTime(root.resolve("labs/tools/lab-command/pom.xml"), AFTER);
        assertThat(UpToDate.checkForAuthors(repository)).isFalse();
    }

    /** Only the content of jars matters, so each file is one. */
    private static void create(Path file) throws IOException {
        new JarOutputStream(Files.newOutputStream(file)).close();
    }

    private static void setBefore(Path folder) throws IOException {
        try (var all = Files.walk(folder)) {
            for (var file : all.toList()) {
                Files.setLastModifiedTime(file, BEFORE);
            }
        }
    }
}
