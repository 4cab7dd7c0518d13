package shipping;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import minibroker.testing.TestCluster;
import minibroker.testing.WithCluster;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Proves the exercise as we hand it out. {@link YourTest} shows that an ordinary test misses all three bugs. */
@WithCluster
@Tag("needs-the-bugs")
@DisplayName("Our failure test passes for the correct monitor, and shows that")
class BugsTest {
    private interface FailureTest {
        void run(Version version, TestCluster cluster) throws Exception;
    }

    private final OurAnswers answers = new OurAnswers();
    private TestCluster cluster;

    @Test
    @DisplayName("monitor 1 crashes when a rebalance interrupts its commit")
    void crashes() throws Exception {
        assertThat(failureOf(answers::bug1, Version.ONE)).hasCauseInstanceOf(RebalanceInProgressException.class);
    }

    @Test
    @DisplayName("monitor 2 commits a reading whose dead letter was refused")
    void losesADeadLetter() throws Exception {
        assertThat(failureOf(answers::bug2, Version.TWO)).hasMessageContainingAll("[dead letters]", "could not find");
    }

    @Test
    @DisplayName("monitor 3 commits a reading that it never processed, which the other two tests miss")
    void skipsAReading() throws Exception {
        answers.bug1(Version.THREE, cluster);
        answers.bug2(Version.THREE, cluster);

        assertThat(failureOf(answers::bug3, Version.THREE)).hasMessageContainingAll("[processed readings]", "could not find");
    }

    private Throwable failureOf(FailureTest test, Version withBug) throws Exception {
        test.run(Version.CORRECT, cluster);
        var failure = catchThrowable(() -> test.run(withBug, cluster));
        assertThat(failure).as("the failure of monitor %s; there is none if you have fixed its bug", withBug)
            .isInstanceOf(AssertionError.class);
        return failure;
    }
}
