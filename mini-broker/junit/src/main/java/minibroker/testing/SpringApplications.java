package minibroker.testing;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.annotation.DirtiesContext.HierarchyMode;
import org.springframework.test.context.TestContext;

/**
 * The application contexts of all test classes, with or without a cluster. Spring would keep each running until the JVM ends, but
 * one must not outlive its cluster. Closing only that one could drop the tables of a database that the others use. So we close
 * them all together, while no class is running, and Spring starts again those that a later class needs. Thread-safe.
 */
final class SpringApplications {
    static final SpringApplications ALL = new SpringApplications();

    private final Set<Class<?>> running = new HashSet<>();
    private final Set<Thread> preparing = new HashSet<>();
    private final Map<ConfigurableApplicationContext, TestContext> cached = new HashMap<>();
    private final List<Runnable> clustersToClose = new ArrayList<>();

    private SpringApplications() {}

    /**
     * With {@code PER_CLASS}, a class uses its context before it begins. If that fails, the class neither begins nor ends, so it
     * counts as running only until its thread reports something else.
     */
    synchronized void instanceIsPrepared(TestContext test) {
        if (!running.contains(test.getTestClass())) {
            preparing.add(Thread.currentThread());
        }
    }

    synchronized void classBegins(TestContext test) {
        preparing.remove(Thread.currentThread());
        running.add(test.getTestClass());
    }

    synchronized void classEnds(TestContext test) {
        running.remove(test.getTestClass());
        cached.keySet().removeIf(context -> !context.isActive());
        if (test.hasApplicationContext() && test.getApplicationContext() instanceof ConfigurableApplicationContext context) {
            cached.put(context, test);
        }
        closeIfIdle();
    }

    /** Closes all contexts and then a cluster: immediately, or when the outer or parallel classes have ended. */
    synchronized void closeBefore(Runnable closeCluster) {
        clustersToClose.add(closeCluster);
        closeIfIdle();
    }

    private void closeIfIdle() {
        preparing.removeIf(thread -> thread == Thread.currentThread() || !thread.isAlive());
        if (clustersToClose.isEmpty() || !running.isEmpty() || !preparing.isEmpty()) {
            return;
        }
        try {
            cached.values().forEach(test -> test.markApplicationContextDirty(HierarchyMode.EXHAUSTIVE));
        } finally {
            cached.clear();
            clustersToClose.forEach(Runnable::run);
            clustersToClose.clear();
        }
    }
}
