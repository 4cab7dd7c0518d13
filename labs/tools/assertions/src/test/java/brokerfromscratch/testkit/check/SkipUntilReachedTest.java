package brokerfromscratch.testkit.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("Under plain JUnit, a check of the small broker")
class SkipUntilReachedTest {
    private static final String AT_32_1 = "release: 16\r\npace: tasks\r\nstep: \"32.1\"\r\n32-append: stub\r\n";

    @ParameterizedTest
    @ValueSource(strings = {"32.2", "33.1", "38.3"})
    @DisplayName("is skipped until the project has its step, and names both steps")
    void later(String step) {
        assertThat(SkipUntilReached.reasonToSkip(step, AT_32_1, Map.of(), null)).get().asString().contains(step, "32.1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"31.3", "32.1"})
    @DisplayName("runs from its step on")
    void reached(String step) {
        assertThat(SkipUntilReached.reasonToSkip(step, AT_32_1, Map.of(), null)).isEmpty();
    }

    @Test
    @DisplayName("runs on a build server, and with -Dtest")
    void forScripts() {
        assertThat(SkipUntilReached.reasonToSkip("38.3", AT_32_1, Map.of("CI", ""), null)).isEmpty();
        assertThat(SkipUntilReached.reasonToSkip("38.3", AT_32_1, Map.of(), "*Check")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "step: \"32.1\"", "pace: lines\nstep: \"32.1\"", "pace: tasks", "pace: tasks\nstep: soon",
        "pace: tasks\n<<<<<<< HEAD\nstep: \"33.2\"\n=======\nstep: \"32.1\"\n>>>>>>> mine"})
    @DisplayName("runs at another pace, without a readable step, and if one side of a merge has reached it")
    void otherRecords(String position) {
        assertThat(SkipUntilReached.reasonToSkip("33.1", position, Map.of(), null)).isEmpty();
    }
}
