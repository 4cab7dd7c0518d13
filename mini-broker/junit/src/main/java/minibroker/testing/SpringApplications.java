package minibroker.testing;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.annotation.DirtiesContext.HierarchyMode;
import org.springframework.test.context.TestContext;

/**
 * The application contexts on one cluster. Spring would keep each running until the JVM ends. Its listeners would take the
 * records of a later class with another context, and in the end call a port that is free for others. So a context is closed as
 * soon as only other contexts are in use, and at the latest with the cluster. Thread-safe.
 */
final class SpringApplications {
    private static final Map<ClassCluster, SpringApplications> OPEN = new ConcurrentHashMap<>();

    private final Map<Class<?>, TestContext> running = new HashMap<>();
    private final Map<ApplicationContext, TestContext> ofEndedClasses = new HashMap<>();

    private SpringApplications(ClassCluster cluster) {
        cluster.beforeClose(() -> OPEN.remove(cluster).close(HierarchyMode.EXHAUSTIVE));
    }

    static SpringApplications on(ClassCluster cluster) {
        return OPEN.computeIfAbsent(cluster, SpringApplications::new);
    }

    synchronized void classBegins(TestContext test) {
        running.put(test.getTestClass(), test);
        close(HierarchyMode.CURRENT_LEVEL);
    }

    synchronized void classEnds(TestContext test) {
        running.remove(test.getTestClass());
        if (test.hasApplicationContext()) {
            ofEndedClasses.put(test.getApplicationContext(), test);
        }
        if (!running.isEmpty()) {
            close(HierarchyMode.CURRENT_LEVEL);
        }
    }

    /** Closes the contexts that no running class uses. It starts none, because a class may not be ready for that yet. */
    private synchronized void close(HierarchyMode mode) {
        running.values().stream().filter(TestContext::hasApplicationContext).map(TestContext::getApplicationContext)
            .forEach(ofEndedClasses::remove);
        ofEndedClasses.forEach((context, test) -> {
            if (((ConfigurableApplicationContext) context).isActive()) {    // otherwise, Spring would close its successor
                test.markApplicationContextDirty(mode);
            }
        });
        ofEndedClasses.clear();
    }
}
