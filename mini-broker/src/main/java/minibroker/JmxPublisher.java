package minibroker;

import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.management.JMException;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shows the metrics of one broker in JMX. Readers have threads of their own, so they get a copy that the event loop has made.
 *
 * <pre>
 *   reader ──▶ MetricBean ──▶ copy is older than a second? ──▶ loop.submit ──▶ Metrics.copy
 * </pre>
 *
 * <p>Starting JMX takes as long as a good part of the broker's own start. So this class waits until a reader, such as an exporter
 * or JConsole, has started it. Until then it makes no copy. Any thread may call it.
 */
final class JmxPublisher implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(JmxPublisher.class);
    private static final long FRESH_MS = 1_000;
    private static final long NEW_NAMES_MS = 5_000;

    private final Supplier<CompletableFuture<Map<String, Map<String, Number>>>> askLoop;
    private final String moreKeys;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Map<String, ObjectName> registered = new HashMap<>();        // guarded by this, like the next two
    private CompletableFuture<Map<String, Map<String, Number>>> asked = CompletableFuture.completedFuture(Map.of());
    private long askedNanos = System.nanoTime() - TimeUnit.MILLISECONDS.toNanos(FRESH_MS);
    private volatile Map<String, Map<String, Number>> copy = Map.of();

    /** @param moreKeys is added to each name, so that several brokers in one JVM have different ones; may be empty */
    JmxPublisher(Supplier<CompletableFuture<Map<String, Map<String, Number>>>> askLoop, String moreKeys) {
        this.askLoop = askLoop;
        this.moreKeys = moreKeys;
    }

    /** Returns true if something in this JVM has started JMX. */
    static boolean hasReader() {
        return !MBeanServerFactory.findMBeanServer(null).isEmpty();
    }

    void start() {
        Thread.ofPlatform().name("minibroker-metrics").daemon().start(this::run);
    }

    /** A reader asks only for names that exist, so new names must appear without its help. */
    private void run() {
        try {
            do {
                if (closed.await(FRESH_MS, TimeUnit.MILLISECONDS)) {
                    return;
                }
            } while (!hasReader());
            do {
                refresh();
            } while (!closed.await(NEW_NAMES_MS, TimeUnit.MILLISECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** If the loop does not answer within a second, readers get the old copy, and do not wait again until it has answered. */
    synchronized void refresh() {
        if (closed.getCount() == 0 || !asked.isDone() || System.nanoTime() - askedNanos < FRESH_MS * 1_000_000) {
            return;
        }
        asked = askLoop.get();
        asked.thenAccept(fresh -> copy = fresh).exceptionally(JmxPublisher::keepOldCopy)
                .completeOnTimeout(null, FRESH_MS, TimeUnit.MILLISECONDS).join();
        register(copy);
        askedNanos = System.nanoTime();
    }

    /** A large request may have filled the heap for a moment, which must not end this thread. */
    private static Void keepOldCopy(Throwable failure) {
        LOG.warn("the metrics could not be copied: {}", failure.toString());
        return null;
    }

    private void register(Map<String, Map<String, Number>> metrics) {
        var server = ManagementFactory.getPlatformMBeanServer();
        for (var name : registered.keySet().stream().filter(name -> !metrics.containsKey(name)).toList()) {
            try {
                server.unregisterMBean(registered.remove(name));
            } catch (JMException e) {
                LOG.debug("{} was removed from JMX already", name, e);
            }
        }
        metrics.forEach((name, attributes) -> registered.computeIfAbsent(name, missing -> {
            try {
                var bean = new MetricBean(() -> {
                    refresh();
                    return copy.getOrDefault(name, attributes);
                }, attributes);
                return server.registerMBean(bean, new ObjectName(name + moreKeys)).getObjectName();
            } catch (JMException e) {
                LOG.debug("{} cannot be shown in JMX", name, e);
                return null;
            }
        }));
    }

    @Override
    public synchronized void close() {
        closed.countDown();
        if (!registered.isEmpty()) {
            register(Map.of());
        }
    }
}
