package brokerfromscratch.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.brokers.BrokerCluster;
import brokerfromscratch.testkit.check.Moment;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

@Tag("long")
@DisplayName("A moment whose broker is a process")
class DeadBrokerTest {
    private static final String IS_EXAMPLE = "brokerfromscratch.testkit.DeadBrokerTest#isExample";

    @Moment
    @ClusterTest(on = ClusterKind.PROCESS)
    @EnabledIf(IS_EXAMPLE)
    static class Example {
        @Test
        void killsIt(Cluster cluster) {
            cluster.kill(1);
        }

        @Test
        void losesItBetweenPolls(Cluster cluster) {
            lose(cluster);
            Patience.await("a response", Duration.ofMinutes(2)).dontCatchUncaughtExceptions().until(() -> false);
        }

        @Test
        void losesItDuringAPoll(Cluster cluster) {
            lose(cluster);
            Patience.await("a response", Duration.ofMinutes(2)).until(new CompletableFuture<Boolean>()::get);
        }

        private static void lose(Cluster cluster) {
            cluster.restart(1);
            ProcessHandle.of(((BrokerCluster) cluster).broker(1).pid()).orElseThrow().destroyForcibly();
        }
    }

    @Test
    @DisplayName("stops waiting when that process has died, but may kill it")
    void dies() {
        var listener = new SummaryGeneratingListener();
        LauncherFactory.create().execute(LauncherDiscoveryRequestBuilder.request()
            .selectors(DiscoverySelectors.selectClass(Example.class)).configurationParameter(IS_EXAMPLE, "true").build(),
            listener);

        assertThat(listener.getSummary().getTestsSucceededCount()).isOne();
        assertThat(listener.getSummary().getFailures()).hasSize(2)
            .allSatisfy(failure -> assertThat(failure.getException()).hasMessageStartingWith("the broker has died"));
    }

    /** An IDE also finds the example when it runs this package, and it fails. */
    static boolean isExample(ExtensionContext context) {
        return context.getConfigurationParameter(IS_EXAMPLE).isPresent();
    }
}
