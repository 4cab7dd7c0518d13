package shipping;

import static shipping.Topics.eventually;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import minibroker.testing.TestCluster;
import org.junit.jupiter.api.function.Executable;

/**
 * A monitor in a thread of its own, in the group {@code monitors}. Its work always fails for the container {@code broken}.
 * While {@code lab} judges a test, it uses a class of its own with the same methods.
 */
final class RunningMonitor implements AutoCloseable {
    private static final Duration FIRST_PAUSE = Duration.ofMillis(50);

    private record Controls(Executable run, Runnable stop) {}

    private final List<String> processed = new CopyOnWriteArrayList<>();
    private final Controls controls;
    private final Thread thread;
    private volatile Throwable crash;

    /** Starts the monitor. */
    RunningMonitor(Version version, TestCluster cluster) {
        var deadLetters = new DeadLetters(Settings.producer(cluster.bootstrapServers()));
        var settings = Settings.consumer(cluster.bootstrapServers(), "monitors");
        // After a rule's UNKNOWN_MEMBER_ID, the broker still has the old member, and would wait 45 seconds for it.
        settings.put("session.timeout.ms", 6_000);
        settings.put("heartbeat.interval.ms", 1_000);
        controls = create(version, settings, deadLetters);
        thread = new Thread(() -> {
            try (deadLetters) {
                controls.run().execute();
            } catch (Throwable e) {
                crash = e;
            }
        });
        thread.start();
    }

    /** Returns the container of each reading whose work has succeeded, in that order and with any repeats. */
    List<String> processed() {
        return List.copyOf(processed);
    }

    /** Returns whether an exception has ended the monitor. */
    boolean hasCrashed() {
        return crash != null;
    }

    /** Waits until the condition holds. If the monitor crashes first, the test fails immediately, with its exception. */
    void runUntil(Callable<Boolean> condition) {
        eventually().until(() -> hasCrashed() || condition.call());
        if (hasCrashed()) {
            throw new AssertionError("The monitor has crashed: " + crash, crash);
        }
    }

    /** Stops the monitor, and waits until it has left its group. */
    @Override
    public void close() {
        controls.stop().run();
        eventually().until(() -> !thread.isAlive());
    }

    private Controls create(Version version, Properties settings, DeadLetters deadLetters) {
        return switch (version) {
            case ONE -> {
                var monitor = new Monitor1(settings, deadLetters, FIRST_PAUSE, this::work);
                yield new Controls(monitor::run, monitor::stop);
            }
            case TWO -> {
                var monitor = new Monitor2(settings, deadLetters, FIRST_PAUSE, this::work);
                yield new Controls(monitor::run, monitor::stop);
            }
            case THREE -> {
                var monitor = new Monitor3(settings, deadLetters, FIRST_PAUSE, this::work);
                yield new Controls(monitor::run, monitor::stop);
            }
            case CORRECT -> {
                var monitor = new Monitor(settings, deadLetters, FIRST_PAUSE, this::work);
                yield new Controls(monitor::run, monitor::stop);
            }
        };
    }

    private void work(String container, int celsius) throws IOException {
        if (container.equals("broken")) {
            throw new IOException("the alarm service does not respond");
        }
        processed.add(container);
    }
}
