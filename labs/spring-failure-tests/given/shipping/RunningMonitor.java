package shipping;

import static shipping.Topics.eventually;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import minibroker.testing.TestCluster;

/**
 * An application with one of the listeners. Its work always fails for the container {@code broken}, and times out twice for
 * {@code flaky}. While {@code lab} judges a test, it uses a class of its own with the same methods.
 */
final class RunningMonitor implements AutoCloseable {
    private final List<String> processed = new CopyOnWriteArrayList<>();
    private final AtomicInteger flakyAttempts = new AtomicInteger();
    private final Application application;

    /** Starts the application. */
    RunningMonitor(Version version, TestCluster cluster) throws IOException, ReflectiveOperationException {
        var properties = new Properties();
        properties.put("spring.kafka.bootstrap-servers", cluster.bootstrapServers());
        application = new Application(switch (version) {
            case ONE -> Listener1.class;
            case TWO -> Listener2.class;
            case THREE -> Listener3.class;
            case CORRECT -> CorrectListener.class;
        }, properties, this::work);
        application.start();
    }

    /** Returns the container of each reading whose work has succeeded, in that order and with any repeats. */
    List<String> processed() {
        return List.copyOf(processed);
    }

    /** Returns whether Spring has stopped the listener after an error. */
    boolean hasCrashed() {
        return application.hasStoppedListening();
    }

    /** Waits until the condition holds. If the listener stops first, the test fails immediately. */
    void runUntil(Callable<Boolean> condition) {
        eventually().until(() -> hasCrashed() || condition.call());
        if (hasCrashed()) {
            throw new AssertionError("The listener has stopped");
        }
    }

    @Override
    public void close() {
        application.close();
    }

    private void work(String container, int celsius) throws IOException {
        if (container.equals("broken")) {
            throw new IOException("the alarm service does not respond");
        }
        if (container.equals("flaky") && flakyAttempts.incrementAndGet() <= 2) {
            throw new SocketTimeoutException("the alarm service is slow");
        }
        processed.add(container);
    }
}
