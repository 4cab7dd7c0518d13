package brokerfromscratch.lab.learner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.course.Course;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The failure tests")
class ExerciseTest {
    private static final String HOME = "labs/failure-tests/";
    private static final String MONITOR = HOME + "src/shipping/Monitor1.java";

    @TempDir
    private Path root;
    private SmallCourse here;

    @BeforeEach
    void course() throws IOException {
        here = new SmallCourse(root.resolve("here"));
        for (var part : new String[] {"given", "answers", "judge/src/shipped"}) {
            Folders.copy(Path.of("../../failure-tests", part), path(HOME + part));
        }
        Folders.copy(path(HOME + "judge/src/shipped"), path(HOME + "src"));
        Files.copy(Path.of("../../failure-tests/lab.yaml"), path(HOME + "lab.yaml"));
    }

    @Test
    @DisplayName("begin at any bug, and change no file for that")
    void start() throws Exception {
        assertThat(here.say(new StartCommand(), "failure-tests", "3")).contains("Step 3 of 3", "Monitor3.java", "pom.xml");
        assertThat(Course.of(here.repository()).lab("42").starters().changed()).isEmpty();
    }

    @Test
    @DisplayName("show our test and both places of our fix")
    void solution() throws Exception {
        assertThat(here.say(new SolutionCommand(), "42", "2")).contains("void bug2(", "deadLetters.add(e);", "add(record, e);")
            .doesNotContain("bug1", "bug3", "tag::");
    }

    @Test
    @DisplayName("get their bugs back with a reset")
    void reset() throws Exception {
        here.write(MONITOR, "fixed");

        assertThat(here.say(new ResetCommand(), "42")).contains("Restored: Monitor1.java", "saved in");
        assertThat(path(MONITOR)).content(UTF_8).contains("this copy of {@link Monitor} has a bug");
    }

    @Test
    @DisplayName("are imported from release 25, where they were no lab, without the classes that we give")
    void imported() throws Exception {
        var old = new SmallCourse(root.resolve("old"));
        Folders.copy(path(HOME + "src"), old.repository().root().resolve(HOME + "src"));
        old.write(HOME + "src/shipping/Version.java", "given");
        old.write(MONITOR, "fixed");

        assertThat(here.say(new ImportCommand(), old.repository().root().toString())).contains("42-failure-tests: Monitor1.java");
        assertThat(path(MONITOR)).usingCharset(UTF_8).hasContent("fixed");
        assertThat(path(HOME + "src/shipping/Version.java")).doesNotExist();
    }

    @Test
    @DisplayName("are never the next lab")
    void offTheRoutes() {
        here.finish();

        assertThat(here.overview()).contains("42 failure-tests").doesNotContain("start 42");
    }

    private Path path(String name) {
        return here.repository().root().resolve(name);
    }
}
