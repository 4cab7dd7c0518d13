package brokerfromscratch.lab.check;

import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Runs the checks whenever a file of the lab changes. If a file changes while they run, they are cancelled and start again.
 * This is {@code lab watch} without a screen, where one report is printed after the other.
 */
public final class Watch {
    private static final long POLL_MS = 150;
    /** An editor may write a file in several steps. */
    private static final long SETTLE_MS = 20;

    private final CheckEngine engine;
    private final Supplier<CheckJob> jobs;
    private final JobListener steps;
    private CheckJob job;
    private final Consumer<Result> told;
    private Snapshot seen;

    /**
     * The results after a change.
     *
     * @param seconds    since the file was changed
     * @param isComplete false if the moment runs now
     */
    public record Result(LabReport report, double seconds, boolean isComplete) {}

    Watch(CheckEngine engine, CheckJob job, Consumer<Result> told) {
        this(engine, () -> job, new JobListener() {}, told);
    }

    /**
     * @param jobs  is asked before each run
     * @param steps hears of each check that ends, and of each step that is green
     */
    public Watch(CheckEngine engine, Supplier<CheckJob> jobs, JobListener steps, Consumer<Result> told) {
        this.engine = engine;
        this.jobs = jobs;
        this.job = jobs.get();
        this.steps = steps;
        this.told = told;
    }

    /** Runs the checks: the first time now, later after a change. Tells nothing if another change cancels them. */
    public void next() throws InterruptedException {
        var changed = seen == null ? begin() : awaitChange();
        job = jobs.get();
        ResultsFile.delete(job.work());
        if (!steps.wantsChecks() || !look().equals(seen)) {
            return;
        }
        var report = check(changed);
        engine.keepWarmSpare(job);
        if (!engine.wasAbandoned()) {
            told.accept(new Result(report, secondsSince(changed), true));
        }
    }

    private long begin() {
        seen = look();
        return System.currentTimeMillis();
    }

    private LabReport check(long changed) throws InterruptedException {
        var observer = abandonOnChange();
        try {
            return engine.check(job, new JobListener() {
                @Override
                public void earlierLabsBegin(LabReport soFar) {
                    steps.earlierLabsBegin(soFar);
                }

                @Override
                public void isStillGreen(String earlierLab) {
                    steps.isStillGreen(earlierLab);
                }

                @Override
                public void stepIsGreen(int step, LabReport soFar) {
                    steps.stepIsGreen(step, soFar);
                }

                @Override
                public void momentBegins(LabReport soFar) {
                    told.accept(new Result(soFar, secondsSince(changed), false));
                }
            });
        } finally {
            observer.interrupt();
            observer.join();
        }
    }

    private static double secondsSince(long ms) {
        return (System.currentTimeMillis() - ms) / 1e3;
    }

    private Thread abandonOnChange() {
        var thread = new Thread(() -> {
            try {
                while (look().equals(seen)) {
                    Thread.sleep(POLL_MS);                       // polling works on each system, file events do not
                }
                engine.abandon();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();         // the checks have ended
            }
        }, "observer");
        thread.setDaemon(true);
        thread.start();
        return thread;
    }

    /** Waits for a change, and until it is complete. Returns its time. */
    private long awaitChange() throws InterruptedException {
        while (true) {
            var now = look();
            if (!now.equals(seen)) {
                return settled(now);
            }
            Thread.sleep(POLL_MS);                       // polling works on each system, file events do not
        }
    }

    private long settled(Snapshot first) throws InterruptedException {
        var before = seen;
        seen = first;
        while (true) {
            Thread.sleep(SETTLE_MS);                     // an editor may still be writing
            var now = look();
            if (now.equals(seen)) {
                return seen.changedSince(before);
            }
            seen = now;
        }
    }

    private Snapshot look() {
        return Snapshot.of(job);
    }
}
