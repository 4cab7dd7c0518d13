package brokerfromscratch.testkit.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

@DisplayName("Under plain JUnit")
@Timeout(60)
class PlainJUnitTest {
    private static final String IS_EXAMPLE = "brokerfromscratch.testkit.check.PlainJUnitTest#isExample";
    private static final List<String> RAN = new ArrayList<>();

    @Step(1)
    @EnabledIf(IS_EXAMPLE)
    static class Walk {
        @Test
        void simple() {
            RAN.add("1, simple");
        }

        @Test
        void hard() {
            RAN.add("1, hard");
        }
    }

    @Step(2)
    @EnabledIf(IS_EXAMPLE)
    static class Find {
        @Test
        void finds() {
            RAN.add("2");
        }
    }

    @Moment
    @EnabledIf(IS_EXAMPLE)
    static class Dying {
        @Test
        void waits() throws InterruptedException {
            RAN.add("moment");
            new Thread(() -> {
                throw new StackOverflowError("too deep");
            }, "broker").start();
            new CountDownLatch(1).await();
        }
    }

    @Step(3)
    @EnabledIf(IS_EXAMPLE)
    static class Reviewed {
        @Test
        @Review
        void hasName() {
            throw new AssertionError("the topic has no name");
        }
    }

    @Test
    @DisplayName("a remark from the code review counts as skipped for the learner, but fails our own solutions")
    void remark() {
        var ofLearner = run(Map.of(SkipWithRemark.ENABLED, "true"), Reviewed.class);

        assertThat(ofLearner.getFailures()).isEmpty();
        assertThat(ofLearner.getTestsAbortedCount()).isOne();
        assertThat(run(Reviewed.class).getFailures().get(0).getException()).hasMessage("the topic has no name");
    }

    @Test
    @DisplayName("the steps run in their order, each in that of its source, and the moment last")
    void order() {
        run(Dying.class, Find.class, Walk.class);

        assertThat(RAN).containsExactly("1, simple", "1, hard", "2", "moment");
    }

    @Test
    @DisplayName("a moment stops waiting when a thread has died, and fails with its exception")
    void deadThread() {
        assertThat(run(Dying.class).getFailures().get(0).getException())
            .hasMessageContaining("the thread broker has died").hasRootCauseMessage("too deep");
    }

    @Test
    @DisplayName("the failure for a dead process begins with the innermost cause in its output")
    void deadProcess() {
        var output = List.of("WARN slow", "StreamsException: task 0", "\tat Task.run", "Caused by: Oops: 7", "\tat Tally.add");

        assertThat(ProgramWatch.died("it", output)).hasMessage("it has died: Oops: 7\n  at Tally.add");
    }

    /** An IDE also finds the examples when it runs this package, and some of them fail. */
    static boolean isExample(ExtensionContext context) {
        return context.getConfigurationParameter(IS_EXAMPLE).isPresent();
    }

    private static TestExecutionSummary run(Class<?>... checks) {
        return run(Map.of(), checks);
    }

    private static TestExecutionSummary run(Map<String, String> settings, Class<?>... checks) {
        RAN.clear();
        var listener = new SummaryGeneratingListener();
        LauncherFactory.create().execute(LauncherDiscoveryRequestBuilder.request().configurationParameters(settings)
            .selectors(DiscoverySelectors.selectClasses(checks)).configurationParameter(IS_EXAMPLE, "true")
            .configurationParameter(ClassOrderer.DEFAULT_ORDER_PROPERTY_NAME, InStepOrder.class.getName()).build(), listener);
        return listener.getSummary();
    }
}
