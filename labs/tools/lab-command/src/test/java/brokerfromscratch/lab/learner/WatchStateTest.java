package brokerfromscratch.lab.learner;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.check.CheckJob;
import brokerfromscratch.lab.check.JobListener;
import brokerfromscratch.lab.check.LabReport;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.screen.Line;
import brokerfromscratch.lab.screen.QuickResult;
import brokerfromscratch.lab.screen.Window;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("In lab watch, the key")
class WatchStateTest {
    private static final Window WINDOW = new Window(79, 24, true);

    private SmallCourse course;
    private WatchSession session;

    /** Never gets around to a save, so the keys work during the first check. */
    private static final class Idle implements SaveJudge.Tools {
        @Override
        public void onTestThread(Runnable work) {}

        @Override
        public void onCheckThread(Runnable work) {}

        @Override
        public QuickResult quickTest(CourseLab lab) {
            return QuickResult.NONE;
        }

        @Override
        public Optional<LabReport> check(CheckJob job, JobListener listener) {
            return Optional.empty();
        }

        @Override
        public void abandonCheck() {}
    }

    @BeforeEach
    void watch(@TempDir Path root) throws IOException {
        course = new SmallCourse(root);
        course.write("book/chapters/02-segments.adoc", "= 02\n\nWhy.\n\n[#step-1]\n== Step 1\n\n" + "How.\n\n".repeat(20));
        var context = LearnerContext.at(course.repository(), Terminal.into(System.out));
        session = new WatchSession(new WatchedProject(context, course.lab(), null), new Idle(), Optional.empty());
    }

    @Test
    @DisplayName("h gives the next hint, which lab hint does not repeat")
    void hint() throws Exception {
        assertThat(press('h')).contains("Where does it end?").doesNotContain("Ask the size");
        assertThat(press('h')).contains("Ask the size");
        assertThat(course.say(new HintCommand(), "02")).contains("Hint 3").doesNotContain("Hint 2");
    }

    @Test
    @DisplayName("m isn't offered while the moment could only fail, and m and a say why they do nothing")
    void tooEarly() throws IOException {
        assertThat(press('m')).contains("The moment comes once a step is green").doesNotContain("m moment");
        assertThat(press('a')).contains("a answer", "No worked answer");
    }

    @Test
    @DisplayName("s opens the step, c the chapter before it, and q goes back before it quits")
    void reading() throws IOException {
        assertThat(press('s')).contains("How.").doesNotContain("Why.");
        assertThat(press('c')).contains("Why.");
        assertThat(press('q')).contains("Lab 02: Segments");
        assertThat(session.ending()).isEmpty();

        press('q');
        assertThat(session.ending()).isPresent();
    }

    @Test
    @DisplayName("n leads to the next lab when this one is done")
    void next() throws IOException {
        course.addLab("06", "fetch");
        assertThat(press('n')).contains("This lab isn't done");
        assertThat(session.ending()).isEmpty();

        course.finish();
        press('n');
        assertThat(session.ending().orElseThrow().nextLab().map(CourseLab::lab)).hasValue("06");
    }

    private String press(char key) throws IOException {
        session.turn(key, WINDOW);
        return session.state().lines(WINDOW, LocalDateTime.now()).stream().map(Line::text).collect(Collectors.joining("\n"));
    }
}
