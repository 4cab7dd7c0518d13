package brokerfromscratch.testkit.shell;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TimeoutException;

/** The waits of the commands. After a second, the status line shows what is awaited, so a transcript never depends on speed. */
final class Wait implements AutoCloseable {
    static final Duration LIMIT = Duration.ofSeconds(30);
    private static final Duration INTERVAL = Duration.ofMillis(50);

    private final long startNanos = System.nanoTime();
    private final Timer ticker = new Timer("status line", true);
    private volatile String what;
    private boolean isOver;                                 // guarded by this

    interface Missing {
        /** Returns words that can follow "waiting for", or nothing if the wait is over. */
        Optional<String> now() throws IOException, ExecutionException, InterruptedException;
    }

    private Wait(String what) {
        this.what = what;
        ticker.schedule(new TimerTask() {
            @Override
            public void run() {
                show();
            }
        }, 1_000, 1_000);
    }

    /** Waits until nothing is missing, and returns true. At the limit, it prints what is missing, and returns false. */
    static boolean upTo(Duration limit, Missing missing) {
        var left = quietly(limit, missing);
        left.ifPresent(what -> Screen.say("stopped waiting for %s after %d s", what, limit.toSeconds()));
        return left.isEmpty();
    }

    /** Returns what is still missing at the limit. */
    static Optional<String> quietly(Duration limit, Missing missing) {
        try (var wait = new Wait("the cluster to answer")) {
            var left = look(missing);
            while (left.isPresent() && wait.elapsed().compareTo(limit) < 0) {
                wait.what = left.get();
                Thread.sleep(INTERVAL.toMillis());
                left = look(missing);
            }
            return left;
        } catch (InterruptedException e) {
            throw new IllegalStateException("interrupted", e);
        }
    }

    /** Returns the result of a call that blocks. */
    static <T> T during(String what, Supplier<T> call) {
        try (var wait = new Wait(what)) {
            return call.get();
        }
    }

    static void running(String what, Runnable call) {
        try (var wait = new Wait(what)) {
            call.run();
        }
    }

    /** Waits for a request of an Admin client, and throws Kafka's own exception if it has failed. */
    static void answer(KafkaFuture<?> future) {
        try (var wait = new Wait("the controller")) {
            future.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e.getCause());
        } catch (InterruptedException e) {
            throw new IllegalStateException("interrupted", e);
        }
    }

    /** Returns why a request has failed. After a timeout, the Admin client's own message only describes its internal call. */
    static String reason(Throwable failure) {
        if (!(failure instanceof TimeoutException)) {
            return failure.getMessage();
        }
        var faults = ClusterView.faults();
        return "no answer in time" + (faults.isEmpty() ? "" : "; " + Screen.list(faults));
    }

    static Optional<String> unless(boolean isDone, String what) {
        return isDone ? Optional.empty() : Optional.of(what);
    }

    private static Optional<String> look(Missing missing) throws InterruptedException {
        try {
            return missing.now();
        } catch (IOException | RetriableException e) {
            return Optional.of("the cluster (" + reason(e) + ")");
        } catch (ExecutionException e) {
            return Optional.of("the cluster (" + reason(e.getCause()) + ")");
        }
    }

    private Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - startNanos);
    }

    private synchronized void show() {
        if (!isOver) {
            Screen.status(elapsed().toSeconds() + " s: waiting for " + what);
        }
    }

    @Override
    public synchronized void close() {
        isOver = true;
        ticker.cancel();
        Screen.status("");
    }
}
