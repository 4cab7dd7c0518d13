package minibroker.testing;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** Runs test classes inside a test. */
final class TestClasses {
    private TestClasses() {}

    static TestExecutionSummary run(boolean inParallel, Class<?>... classes) {
        var listener = new SummaryGeneratingListener();
        var request = LauncherDiscoveryRequestBuilder.request()
            .selectors(Stream.of(classes).map(DiscoverySelectors::selectClass).toList())
            .configurationParameter("junit.jupiter.execution.parallel.enabled", "" + inParallel).build();
        // JUnit cannot run in parallel from a thread of its own pool
        CompletableFuture.runAsync(() -> LauncherFactory.create().execute(request, listener), run -> new Thread(run).start())
            .join();
        return listener.getSummary();
    }

    static List<Throwable> failuresIn(TestExecutionSummary summary) {
        return summary.getFailures().stream().map(TestExecutionSummary.Failure::getException).toList();
    }
}
