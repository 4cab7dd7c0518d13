package minibroker.runtime;

import java.io.Closeable;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/**
 * The real worker: one thread with a queue. Results return to the loop through its mailbox. So does an {@code Error}, because it
 * must end the broker, and not only this thread.
 */
public final class BackgroundWorker implements Worker, Closeable {
    /** They are daemons, so the process can end when the loop has ended. */
    private static final ThreadFactory THREADS = Thread.ofPlatform().name("minibroker-worker").daemon().factory();

    private final EventLoop loop;
    private final ExecutorService thread = Executors.newSingleThreadExecutor(THREADS);
    private final ExecutorService longJobs = Executors.newSingleThreadExecutor(THREADS);

    public BackgroundWorker(EventLoop loop) {
        this.loop = loop;
    }

    @Override
    public <T> void run(Callable<T> slowWork, BiConsumer<T, Exception> whenDone) {
        thread.execute(() -> loop.submit(perform(slowWork, whenDone)));
    }

    @Override
    public <T> void runLong(Callable<T> slowWork, BiConsumer<T, Exception> whenDone) {
        longJobs.execute(() -> loop.submit(perform(slowWork, whenDone)));
    }

    /** Does the work and returns the event for the loop. */
    private static <T> Runnable perform(Callable<T> slowWork, BiConsumer<T, Exception> whenDone) {
        try {
            var result = slowWork.call();
            return () -> whenDone.accept(result, null);
        } catch (Exception e) {
            return () -> whenDone.accept(null, e);
        } catch (Error e) {
            return () -> {
                throw e;
            };
        }
    }

    /** Waits until all jobs are done. Their results are in the loop's mailbox then, and run if the loop takes one more turn. */
    @Override
    public void close() {
        thread.shutdown();
        longJobs.shutdown();
        try {
            longJobs.awaitTermination(Long.MAX_VALUE, TimeUnit.NANOSECONDS);
            thread.awaitTermination(Long.MAX_VALUE, TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
