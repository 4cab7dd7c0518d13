package brokerfromscratch.lab.classroom.collecting;

import static java.nio.charset.StandardCharsets.UTF_16;
import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.classroom.SmallClass;
import brokerfromscratch.lab.classroom.common.TextFiles;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.FilledInSteps;
import brokerfromscratch.lab.course.LearnerContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The record of a step that lab start has filled in")
class FilledInStepsTest {
    @TempDir
    private Path folder;
    private SmallClass small;
    private Path filled;

    @BeforeEach
    void startAtSecondStep() throws IOException {
        small = SmallClass.in(folder);
        small.lab().start(2, false, LearnerContext.at(small.repository(), Terminal.recording(new ArrayList<>())));
        filled = small.lab().sources().resolve("Step1.java");
    }

    @Test
    @DisplayName("is the same in the learner's folder, in a Git clone and in a loose file, even after an edit")
    void travels() throws IOException {
        var edited = Files.readString(filled).replace("return 1;", "return 2 - 1;");
        Files.writeString(filled, edited);
        small.write("git/" + SmallClass.SOURCES + "Step1.java", edited);
        TextFiles.write(folder.resolve("loose/Step1 (2).java"), edited.replace("\n", "\r\n").getBytes(UTF_16));

        for (var sent : List.of("clone", "git", "loose")) {
            assertThat(givenIn(sent)).as(sent).containsExactly(1);
        }
    }

    @Test
    @DisplayName("names the command that restores only its own file")
    void namesItsFile() throws IOException {
        assertThat(Files.readString(filled)).endsWith("./lab reset 02 Step1.java\n");
    }

    @Test
    @DisplayName("is gone once the file is the learner's own, even if it was reset on another computer")
    void reopenedElsewhere() throws IOException {
        Files.writeString(filled, SmallClass.source(1, "return 2 - 1;"));

        assertThat(givenIn("clone")).isEmpty();
    }

    @Test
    @DisplayName("is taken from the progress if a release without the comment has filled it in")
    void earlierRelease() throws IOException {
        Files.writeString(filled, SmallClass.source(1, "return 1;"));
        small.write("clone/.lab/progress.json", "{\"labs\": {\"02\": {\"edition\": 2, \"given\": [1]}}}");

        assertThat(givenIn("clone")).containsExactly(1);
    }

    @Test
    @DisplayName("is read from its comment, and only for its own lab")
    void sample() {
        var sources = List.of("class A {}\n\n// Lab 02, step 3 was filled in by ./lab start --step.\n",
            "kind: Service\n\n# Lab 26, step 1 was filled in by ./lab start --step.\n");

        assertThat(FilledInSteps.in(sources, "02", List.of())).containsExactly(3);
        assertThat(FilledInSteps.in(sources, "26", List.of())).containsExactly(1);
    }

    private List<Integer> givenIn(String sent) throws IOException {
        var reader = new SubmissionReader(Course.of(small.repository()), null);
        return new Unpacker(reader, Files.createDirectories(folder.resolve("work"))).of(folder.resolve(sent)).getFirst().given();
    }
}
