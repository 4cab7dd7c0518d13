package brokerfromscratch.lab.classroom;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.check.SmallLab;
import brokerfromscratch.lab.classroom.collecting.Inbox;
import brokerfromscratch.lab.classroom.collecting.Submission;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.Progress;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

@DisplayName("A lab with a number above 38")
@Tag("long")
class LaterLabTest {
    private static final String PART = """
        - title: XX. More layers
          labs:
            - {lab: "90", name: shares, packageName: minibroker.segment, learn: one more layer}
        """;

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final Terminal terminal = Terminal.into(new PrintStream(printed, true, StandardCharsets.UTF_8));

    @TempDir
    private Path folder;

    @Test
    @DisplayName("can be a layer: it starts at a step, its checks call the learner's classes, and it is handed in")
    void isLayer() throws IOException {
        var clone = cloneWithLab90();
        var course = courseWithLab90(clone);
        var lab = course.lab("90");

        lab.start(2, false, new LearnerContext(clone, course, Progress.of(clone), terminal));
        Files.writeString(lab.sources().resolve("Step2.java"), SmallClass.source(2, "return 7;"));
        Path file;
        try (var engine = SmallLab.engine(folder, 10_000)) {
            file = CommandLine.populateCommand(new HandInCommand(), "--name", "A", "--out", folder.toString())
                .handIn(lab, terminal, engine);
        }

        assertThat(printed.toString(StandardCharsets.UTF_8)).contains("Step2.java:").containsPattern("Step 1 +green")
            .containsPattern("Step 2 +0 of 1").containsSubsequence("Saved ", "Step 1 ...", "Step 2 ...", "Give this file");
        try (var zip = new ZipFile(file.toFile())) {
            assertThat(zip.getEntry("labs/90-shares/src/main/java/minibroker/segment/Step2.java")).isNotNull();
        }
        assertThat(Inbox.of(file, clone).read(List.of(file), course, null, folder.resolve("work")).getLast())
            .extracting(Submission::lab).containsExactly(lab);
    }

    private Repository cloneWithLab90() throws IOException {
        var small = SmallClass.in(folder);
        var clone = small.repository();
        Files.move(small.lab().home(), clone.root().resolve("labs/90-shares"));
        Files.move(small.lab().solution(), clone.root().resolve("solutions/90-shares"));
        small.write("clone/labs/90-shares/lab.yaml", SmallClass.YAML.replace("02", "90").replace("segments", "shares"));
        return clone;
    }

    private static Course courseWithLab90(Repository clone) throws IOException {
        try (var table = Course.class.getResourceAsStream("course.yaml")) {
            var text = new String(table.readAllBytes(), StandardCharsets.UTF_8)
                .replace("\nexercises:", "\n" + PART + "exercises:");
            return Course.of(clone, new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
        }
    }
}
