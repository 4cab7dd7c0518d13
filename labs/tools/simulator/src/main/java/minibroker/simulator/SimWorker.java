package minibroker.simulator;

import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;
import minibroker.runtime.Worker;

/**
 * Runs slow disk jobs in virtual time. A job takes effect at the end of its duration, and the event loop receives its result
 * a little later. So a {@code force} may or may not include what the broker appended in the meantime. If the process dies
 * first, the job never runs.
 */
final class SimWorker implements Worker {
    private static final long SHORTEST_JOB_NANOS = 50_000;
    private static final long LONGEST_JOB_NANOS = 5_000_000;
    private static final long LATEST_RESULT_NANOS = 1_000_000;

    private final SimProcess process;
    private final SplittableRandom random;
    private final Queue jobs = new Queue();
    private final Queue longJobs = new Queue();

    SimWorker(SimProcess process, SplittableRandom random) {
        this.process = process;
        this.random = random;
    }

    @Override
    public <T> void run(Callable<T> slowWork, BiConsumer<T, Exception> whenDone) {
        jobs.add(slowWork, whenDone);
    }

    @Override
    public <T> void runLong(Callable<T> slowWork, BiConsumer<T, Exception> whenDone) {
        longJobs.add(slowWork, whenDone);
    }

    private final class Queue {
        private long freeAtNanos;
        private long resultAtNanos;

        <T> void add(Callable<T> slowWork, BiConsumer<T, Exception> whenDone) {
            freeAtNanos = Math.max(freeAtNanos, process.nowNanos()) + random.nextLong(SHORTEST_JOB_NANOS, LONGEST_JOB_NANOS);
            process.schedule(freeAtNanos - process.nowNanos(), () -> perform(slowWork, whenDone));
        }

        private <T> void perform(Callable<T> slowWork, BiConsumer<T, Exception> whenDone) {
            try {
                var result = slowWork.call();
                later(() -> whenDone.accept(result, null));
            } catch (Exception e) {
                later(() -> whenDone.accept(null, e));
            }
        }

        private void later(Runnable result) {
            var delayNanos = random.nextLong(LATEST_RESULT_NANOS);
            resultAtNanos = Math.max(resultAtNanos, process.nowNanos() + delayNanos);     // results keep the order of their jobs
            process.schedule(resultAtNanos - process.nowNanos(), () -> process.loop().submit(result));
        }
    }
}
