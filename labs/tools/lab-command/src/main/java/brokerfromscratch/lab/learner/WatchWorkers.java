package brokerfromscratch.lab.learner;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.check.CheckEngine;
import brokerfromscratch.lab.check.CheckJob;
import brokerfromscratch.lab.check.JobListener;
import brokerfromscratch.lab.check.LabReport;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.screen.QuickResult;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** The two threads behind {@code lab watch}. They are never interrupted, because n may be writing the sources. */
final class WatchWorkers implements SaveJudge.Tools {
    private final ExecutorService tests = Executors.newSingleThreadExecutor(work -> new Thread(work, "quick tests"));
    private final ExecutorService checks = Executors.newSingleThreadExecutor(work -> new Thread(work, "checks"));
    private final QuickTests quickTests;
    private final CheckEngine engine;
    private final boolean checksEachSave;
    private volatile RuntimeException failure;      // null while all is well

    /** @param checksEachSave true if a second process for the checks is worth warming up */
    WatchWorkers(QuickTests quickTests, CheckEngine engine, boolean checksEachSave) {
        this.quickTests = quickTests;
        this.engine = engine;
        this.checksEachSave = checksEachSave;
    }

    @Override
    public void onTestThread(Runnable work) {
        tests.execute(() -> run(work));
    }

    @Override
    public void onCheckThread(Runnable work) {
        checks.execute(() -> run(work));
    }

    private void run(Runnable work) {
        try {
            work.run();
        } catch (RuntimeException e) {
            failure = e;
        } catch (LinkageError e) {
            failure = afterRebuild(e);
        }
    }

    /** After an update, the next command rebuilds our jar, and this process can't load any more classes from it. */
    static LabException afterRebuild(LinkageError cause) {
        return new LabException("a build has replaced this command's classes, so start it again (" + cause + ")", cause);
    }

    /** Throws what either thread has thrown, so that the command ends with its message. */
    void rethrowFailure() {
        if (failure != null) {
            throw failure;
        }
    }

    @Override
    public QuickResult quickTest(CourseLab lab) {
        return quickTests.run(lab);
    }

    @Override
    public Optional<LabReport> check(CheckJob job, JobListener listener) {
        var report = engine.check(job, listener);
        if (checksEachSave) {
            engine.keepWarmSpare(job);
        }
        return engine.wasAbandoned() ? Optional.empty() : Optional.of(report);
    }

    @Override
    public void abandonCheck() {
        engine.abandon();
    }

    /** Waits for the remaining work. The quick tests end first, because they hand work to the other thread. */
    void finish() throws InterruptedException {
        for (var thread : List.of(tests, checks)) {
            thread.shutdown();
            thread.awaitTermination(Long.MAX_VALUE, TimeUnit.SECONDS);
        }
    }
}
