package brokerfromscratch.testkit.outside;

import static brokerfromscratch.testkit.outside.Attempts.Disturbance.ELECTION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.opentest4j.TestAbortedException;

@DisplayName("A check that fails after an unplanned election")
class AttemptsTest {
    private int runs;

    @Test
    @DisplayName("is green if its next attempt passes")
    void passesLater() throws Throwable {
        new Attempts(ELECTION, () -> true, () -> false).run(this::fail, () -> runs++);

        assertThat(runs).isEqualTo(2);
    }

    @Test
    @DisplayName("is red as soon as it fails without one, even on a busy computer")
    void wrongAnswer() {
        assertThatThrownBy(() -> new Attempts(ELECTION, () -> runs == 1, () -> true).run(this::fail, this::fail))
            .hasMessage("failure 2");
    }

    @Test
    @DisplayName("in each attempt is red on an idle computer, and not judged on a busy one")
    void always() {
        assertThatThrownBy(() -> new Attempts(ELECTION, () -> true, () -> false).run(this::fail, this::fail))
            .hasMessage("failure 3");
        assertThatThrownBy(() -> new Attempts(ELECTION, () -> true, () -> true).run(this::fail, this::fail))
            .isInstanceOf(TestAbortedException.class).hasMessageStartingWith("the computer is busy");
    }

    private void fail() {
        throw new AssertionError("failure " + ++runs);
    }
}
