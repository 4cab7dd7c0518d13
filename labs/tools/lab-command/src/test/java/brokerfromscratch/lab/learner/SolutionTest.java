package brokerfromscratch.lab.learner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.WrongUse;
import brokerfromscratch.lab.course.Progress;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A solution")
class SolutionTest {
    @TempDir
    private Path root;
    private SmallCourse course;

    @BeforeEach
    void open() throws IOException {
        course = new SmallCourse(root);
    }

    @Test
    @DisplayName("of a step is its finished lines, and the members to add, without marks")
    void shown() throws Exception {
        assertThat(course.say(new SolutionCommand(), "02", "1")).contains("Segment.java, the end of append", "size += bytes;",
            "Segment.java, to add", "private void grow()").doesNotContain("lesson", "var left");
    }

    @Test
    @DisplayName("for `2` alone is lab 02's, and ends with the command for step 2 of the current lab")
    void stepForLab() throws Exception {
        course.progress().started("02");

        assertThat(course.say(new SolutionCommand(), "2").strip()).contains("size += bytes;").endsWith("lab solution 02 2");
    }

    @Test
    @DisplayName("is remembered, so that a published README can tell")
    void remembered() throws Exception {
        course.say(new SolutionCommand(), "02", "1");

        var progress = Progress.of(new Repository(root)).lab("02");
        assertThat(progress.wasSolutionShown(1)).isTrue();
        assertThat(progress.wasSolutionShown(2)).isFalse();
    }

    @Test
    @DisplayName("of a step that does not exist is wrong use")
    void wrongStep() {
        assertThatThrownBy(() -> course.say(new SolutionCommand(), "02", "4")).isInstanceOf(WrongUse.class);
    }
}
