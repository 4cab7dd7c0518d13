package brokerfromscratch.testkit.trial;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** One start of a monitor. Its work always fails for the container {@code broken}, and times out twice for {@code flaky}. */
final class MonitorThread {
    /** The command {@code lab} doesn't use a process again that has a thread with this name. */
    private static final String NAME = "monitor on trial";
    private static final int FLAKY_TIMEOUTS = 2;

    private final Trial trial;
    private final List<String> processed = new CopyOnWriteArrayList<>();
    private final AtomicInteger flakyAttempts = new AtomicInteger();
    private final CompletableFuture<Contestant.Controls> controls = new CompletableFuture<>();
    private final Thread thread;
    private volatile Throwable crash;
    private volatile boolean isStopping;
    private volatile boolean hasEnded;

    MonitorThread(Trial trial, ThreadGroup group, Contestant contestant, ClientSettings settings) {
        this.trial = trial;
        thread = Thread.ofPlatform().group(group).name(NAME).daemon().unstarted(() -> run(contestant, settings));
    }

    /** Returns when the monitor is created. */
    void start() {
        thread.start();
        controls.join();
    }

    private void run(Contestant contestant, ClientSettings settings) {
        try {
            trial.clock().adoptThread();
            controls.complete(contestant.factory().create(settings, this::work, what -> trial.story().tell("monitor", what)));
            controls.join().run().execute();
            if (!isStopping) {
                throw new IllegalStateException("run has returned, although nobody has called stop");
            }
        } catch (Throwable e) {
            crash = e;
            trial.story().tell("monitor", "crashes: " + Verdicts.inOneLine(e));
        } finally {
            trial.traffic().forgetOpenRequests();
            hasEnded = true;
            trial.story().note();
            controls.complete(new Contestant.Controls(() -> {}, () -> {}));
        }
    }

    private void work(String container, int celsius) throws IOException {
        trial.beforeWork().process(container, celsius);
        if (container.equals("broken")) {
            trial.story().tell("fault", "the work fails for broken=" + celsius);
            throw new IOException("the alarm service does not respond");
        }
        if (container.equals("flaky") && flakyAttempts.incrementAndGet() <= FLAKY_TIMEOUTS) {
            trial.story().tell("fault", "the work times out for " + container + "=" + celsius);
            throw new SocketTimeoutException("the alarm service is slow");
        }
        processed.add(container);
        trial.ledger().processed(container + "=" + celsius);
    }

    List<String> processed() {
        return List.copyOf(processed);
    }

    /** Returns the exception that has ended it, or null. */
    Throwable crash() {
        return crash;
    }

    boolean hasCrashed() {
        return crash != null || !isStopping && controls.join().hasQuitSilently().getAsBoolean();
    }

    boolean hasEnded() {
        return hasEnded;
    }

    /** Doesn't wait. Any thread may call it. */
    void stop() {
        if (!isStopping && controls.join().hasQuitSilently().getAsBoolean()) {
            trial.noteSilentEnd();
        }
        isStopping = true;
        trial.story().note();
        controls.join().stop().run();
    }

    void interrupt() {
        thread.interrupt();
    }

    boolean isAlive() {
        return thread.isAlive();
    }
}
