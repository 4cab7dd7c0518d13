package brokerfromscratch.brokers.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("What was built")
class StampTest {
    private static final String SOURCE = "solutions/02-segments/src/main/java/Segment.java";
    private static final String JAR = "mini-broker/target/mini-broker.jar";

    private Path root;

    @BeforeEach
    void allIsBuilt(@TempDir Path folder) throws IOException {
        root = folder.resolve("course");
        write(SOURCE, "old");
        Stamp.ofJars(root).save(List.of(write(JAR, "old")));
        Stamp.ofPages(root, "book").save(List.of(write("book/target/site/index.html", "old")));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        solutions/02-segments/src/main/java/Segment.java                | false | false
        pom.xml                                                         | false | false
        labs/tools/lab-author/pom.xml                                   | false | false
        labs/17-raft/src/test/java/brokerfromscratch/testkit/Voter.java | false | false
        mini-broker/target/mini-broker.jar                              | false | true
        solutions/02-segments/src/test/java/SegmentTest.java            | true  | false
        solutions/31-38-own-broker/src/main/java/Journal.java           | true  | false
        labs/tools/README.md                                            | true  | false
        .github/workflows/build.yml                                     | true  | false
        book/chapters/02-segments.adoc                                  | true  | false
        labs/failure-tests/answers/shipping/OurAnswers.java             | true  | false
        labs/failure-tests/judge/src/shipped/shipping/YourTest.java     | true  | false
        labs/failure-tests/src/shipping/YourTest.java                   | true  | true
        labs/02-segments/src/main/java/Segment.java                     | true  | true
        solutions/02-segments/src/main/java/.DS_Store                   | true  | true
        labs/02-segments/lab-02-segments.iml                            | true  | true
        """)
    @DisplayName("stays current unless one of its own sources or results changes")
    void changes(String file, boolean jars, boolean pages) throws IOException {
        write(file, "new");

        assertThat(Stamp.ofJars(root).isCurrent()).as("the jars").isEqualTo(jars);
        assertThat(Stamp.ofPages(root, "book").isCurrent()).as("the pages").isEqualTo(pages);
    }

    @ParameterizedTest
    @ValueSource(strings = {SOURCE, JAR, "target/lab/jars.stamp"})
    @DisplayName("is not current if a file is gone")
    void deleted(String file) throws IOException {
        Files.delete(root.resolve(file));

        assertThat(Stamp.ofJars(root).isCurrent()).isFalse();
    }

    @Test
    @DisplayName("stays current in another folder, and with other file times")
    void moved() throws IOException {
        root = Files.move(root, root.resolveSibling("another home"));
        Files.setLastModifiedTime(root.resolve(JAR), FileTime.fromMillis(0));

        assertThat(Stamp.ofJars(root).isCurrent()).isTrue();
    }

    @Test
    @DisplayName("is not current if a source was saved during the build")
    void savedMeanwhile() throws IOException {
        var stamp = Stamp.ofJars(root);
        write(SOURCE, "new");
        stamp.save(List.of(root.resolve(JAR)));

        assertThat(Stamp.ofJars(root).isCurrent()).isFalse();
    }

    private Path write(String file, String text) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        return Files.writeString(root.resolve(file), text);
    }
}
