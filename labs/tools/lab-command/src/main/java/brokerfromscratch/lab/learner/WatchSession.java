package brokerfromscratch.lab.learner;

import brokerfromscratch.lab.NotJudged;
import brokerfromscratch.lab.check.CheckEngine;
import brokerfromscratch.lab.check.CheckJob;
import brokerfromscratch.lab.check.JobListener;
import brokerfromscratch.lab.check.LabReport;
import brokerfromscratch.lab.check.ResultsFile;
import brokerfromscratch.lab.check.Watch;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.screen.FullScreen;
import java.io.IOException;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;

/**
 * Runs {@code lab watch} on a screen, for one lab. The checks and the moment have threads of their own, which only add events to
 * a queue. The calling thread runs these events, reads the keys, and draws.
 */
final class WatchSession implements JobListener {
    private static final long POLL_MS = 80;

    private final Queue<Runnable> events = new ConcurrentLinkedQueue<>();
    private final CheckEngine engine;
    private final WatchState state;
    private final CourseLab lab;
    private final QuickTests quickTests;
    private final WatchedProject project;

    WatchSession(CheckEngine engine, CourseLab lab, WatchState state, QuickTests quickTests, WatchedProject project) {
        this.project = project;
        this.quickTests = quickTests;
        this.engine = engine;
        this.lab = lab;
        this.state = state;
    }

    /** Returns when the learner leaves this lab. */
    void run(FullScreen screen, Supplier<CheckJob> jobs) throws IOException, InterruptedException {
        var checks = new Thread(() -> check(jobs), "checks");
        checks.start();
        try (var moment = new MomentProcess(lab, line -> events.add(() -> state.momentPrints(line)))) {
            for (var drawn = screen.window(); !state.isOver(); drawn = screen.window()) {
                screen.show(state.lines(drawn));
                var key = FullScreen.NONE;
                while (key == FullScreen.NONE && events.isEmpty() && drawn.equals(screen.window())) {
                    key = screen.key(POLL_MS);
                }
                runEvents();
                state.press(key, drawn, moment);
            }
        } finally {
            while (checks.isAlive()) {                      // a run may begin just after the last one was abandoned
                checks.interrupt();
                engine.abandon();
                checks.join(POLL_MS);
            }
        }
    }

    void runEvents() {
        while (!events.isEmpty()) {
            events.remove().run();
        }
    }

    private void check(Supplier<CheckJob> jobs) {
        try {
            var watch = new Watch(engine, () -> {
                events.add(() -> state.tell("Checking ..."));
                return jobs.get();
            }, this, this::ended);
            while (!Thread.interrupted()) {
                next(watch);
            }
        } catch (InterruptedException e) {
            // the learner has left
        } catch (RuntimeException e) {
            events.add(() -> {
                throw e;
            });
        }
    }

    private void next(Watch watch) throws InterruptedException {
        try {
            watch.next();
        } catch (NotJudged e) {
            events.add(() -> state.notJudged(e.getMessage()));
        }
    }

    private void ended(Watch.Result result) {
        if (result.isComplete()) {
            ResultsFile.write(result.report(), lab.home().resolve("target/lab"));
        }
        var differences = lab.differences(lab.sourceRoot(), result.report());
        events.add(() -> state.checked(result, differences));
    }

    @Override
    public boolean wantsChecks() {
        var mishap = project.look();
        events.add(() -> state.looked(mishap));
        if (mishap.isPresent()) {
            return false;
        }
        if (project.hasChangedLab()) {
            events.add(state::followProject);
            return false;
        }
        var quick = quickTests.run();
        var isAll = quickTests.saysAll(quick.report());
        events.add(() -> state.quickTested(quick, isAll));
        return !isAll;
    }

    @Override
    public void stepIsGreen(int step, LabReport soFar) {
        events.add(() -> state.stepIsGreen(step, soFar));
    }

    @Override
    public void earlierLabsBegin(LabReport soFar) {
        events.add(() -> state.checked(new Watch.Result(soFar, 0, false), List.of()));
    }

    @Override
    public void isStillGreen(String earlierLab) {
        events.add(() -> state.tell(earlierLab + " is still green. Checking ..."));
    }
}
