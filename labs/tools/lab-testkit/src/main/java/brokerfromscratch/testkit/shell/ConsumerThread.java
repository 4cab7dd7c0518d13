package brokerfromscratch.testkit.shell;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The only thread that uses a member's consumer, one call after another. JShell's Ctrl-C therefore never arrives while Kafka
 * holds one of its locks. This thread gets an interrupt instead, which a consumer is designed to survive. Thread-safe.
 */
final class ConsumerThread {
    private static final long INTERRUPT_INTERVAL_MS = 300;
    private static final int MOST_INTERRUPTS = 15;
    private static final long IDLE_SECONDS = 5;

    private final Executor executor;
    private final Runnable giveUp;
    private volatile Thread thread;                         // it ends when it's idle, and the next call starts another
    private volatile boolean isStuck;

    /** @param giveUp runs if the thread ignores its interrupts, as it does in a callback with an endless loop */
    ConsumerThread(String name, Runnable giveUp) {
        this.giveUp = giveUp;
        executor = new ThreadPoolExecutor(0, 1, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), calls -> {
            var created = new Thread(calls, name);
            created.setDaemon(true);
            return created;
        });
    }

    /** Queues work. It is done even if nobody waits for it. */
    <T> CompletableFuture<T> submit(Supplier<T> work) {
        return CompletableFuture.supplyAsync(() -> {
            thread = Thread.currentThread();
            return Command.inThisThread(work::get);         // a callback may use the shell's commands
        }, executor);
    }

    /** Does work as a command, and returns its result. */
    <T> T call(Supplier<T> work) {
        return Thread.currentThread() == thread ? work.get() : Command.call(() -> await(work));
    }

    void run(Runnable work) {
        call(() -> {
            work.run();
            return null;
        });
    }

    private <T> T await(Supplier<T> work) {
        if (isStuck) {
            throw new Refusal("the shell has given up this consumer");
        }
        try {
            return submit(work).get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e.getCause());
        } catch (InterruptedException e) {
            endCalls();
            throw new IllegalStateException("interrupted", e);
        }
    }

    /** Interrupts the calls that don't end soon, and gives up if that has no effect. The caller's own interrupts don't end it. */
    void endCalls() {
        var idle = submit(() -> true);
        for (int interrupts = 0; !isStuck && !isDoneSoon(idle); interrupts++) {
            if (interrupts == MOST_INTERRUPTS) {
                isStuck = true;
                giveUp.run();
            } else if (thread != null) {
                thread.interrupt();
            }
        }
    }

    private static boolean isDoneSoon(CompletableFuture<Boolean> idle) {
        return idle.copy().completeOnTimeout(false, INTERRUPT_INTERVAL_MS, TimeUnit.MILLISECONDS).join();
    }
}
