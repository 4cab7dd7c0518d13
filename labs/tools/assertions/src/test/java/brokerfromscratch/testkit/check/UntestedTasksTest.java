package brokerfromscratch.testkit.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Under plain JUnit, a skipped quick test")
class UntestedTasksTest {
    private static final String AT_31_3 = "pace: tasks\r\nstep: \"31.3\"\r\n31-validate: stub\r\n";

    @Test
    @DisplayName("of a task that the learner was given names the method, and both reasons why it can be absent")
    void reached() {
        assertThat(UntestedTasks.remarkOn(Stream.of("31", "31-validate"), "needs Topics.validate", AT_31_3)).get().asString()
            .startsWith("Topics.validate isn't in your project, so this task wasn't tested")
            .contains("expected if you've gone back", "only our names");
    }

    @Test
    @DisplayName("says nothing for a later task, for printed code, or at another pace")
    void others() {
        assertThat(UntestedTasks.remarkOn(Stream.of("32", "32-may-send"), "needs Partition", AT_31_3)).isEmpty();
        assertThat(UntestedTasks.remarkOn(Stream.of("31"), "needs Settings.voters", AT_31_3)).isEmpty();
        assertThat(UntestedTasks.remarkOn(Stream.of("31-validate"), "needs Topics", AT_31_3.replace("tasks", "lines"))).isEmpty();
    }
}
