package brokerfromscratch.lab.learner;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.screen.Line;
import brokerfromscratch.lab.screen.Window;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("In lab watch, the key")
class WatchStateTest {
    private static final Window WINDOW = new Window(79, 24, true);

    private SmallCourse course;
    private WatchState state;

    @BeforeEach
    void watch(@TempDir Path root) throws IOException {
        course = new SmallCourse(root);
        course.write("book/chapters/02-segments.adoc", "= 02\n\nWhy.\n\n[#step-1]\n== Step 1\n\n" + "How.\n\n".repeat(20));
        state = new WatchState(LearnerContext.at(course.repository(), Terminal.into(System.out)), course.lab(),
            course.lab().check());
    }

    @Test
    @DisplayName("h gives the next hint, which lab hint does not repeat")
    void hint() throws Exception {
        assertThat(press('h')).contains("Where does it end?").doesNotContain("Ask the size");
        assertThat(press('h')).contains("Ask the size");
        assertThat(course.say(new HintCommand(), "02")).contains("Hint 3").doesNotContain("Hint 2");
    }

    @Test
    @DisplayName("s opens the step, c the chapter before it, and q goes back before it quits")
    void reading() throws IOException {
        assertThat(press('s')).contains("How.").doesNotContain("Why.");
        assertThat(press('c')).contains("Why.");
        assertThat(press('q')).contains("Lab 02: Segments");
        assertThat(state.isOver()).isFalse();

        press('q');
        assertThat(state.isOver()).isTrue();
    }

    @Test
    @DisplayName("n leads to the next lab when this one is done")
    void next() throws IOException {
        course.addLab("06", "fetch");
        assertThat(press('n')).contains("This lab isn't done");
        assertThat(state.nextLab()).isEmpty();

        course.finish();
        press('n');
        assertThat(state.nextLab().map(CourseLab::lab)).hasValue("06");
    }

    private String press(char key) throws IOException {
        state.press(key, WINDOW, null);
        return state.lines(WINDOW).stream().map(Line::text).collect(Collectors.joining("\n"));
    }
}
