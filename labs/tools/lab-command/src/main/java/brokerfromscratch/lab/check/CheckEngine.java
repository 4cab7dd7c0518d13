package brokerfromscratch.lab.check;

import brokerfromscratch.brokers.machine.Ports;
import brokerfromscratch.lab.NotJudged;
import brokerfromscratch.lab.Repository;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Runs checks. The learner's code runs in a separate process, which is reused for the next job. If that process ends, another one
 * runs the remaining checks. Not thread-safe; close it at the end.
 */
public final class CheckEngine implements AutoCloseable {
    static final long LIMIT_MS = 10_000;

    private final Path commandJar;
    private final Path folder;
    private final long limitMs;
    private final LongSupplier clockMs;
    private RunnerProcess runner;                           // null if there is none to reuse
    private CompletableFuture<RunnerProcess> spare;         // null if none was started
    private RunnerProcess inUse;                            // guarded by this; null between jobs
    private volatile boolean isAbandoned;
    private volatile Sandbox sandbox = Sandbox.NONE;
    private volatile LabClassPath classPath;

    /**
     * @param commandJar  this command's own classes, without third-party ones
     * @param folder  for temporary files of the processes
     * @param limitMs for one check
     * @param clockMs for {@link Pauses}
     */
    CheckEngine(LabClassPath classPath, Path commandJar, Path folder, long limitMs, LongSupplier clockMs) {
        this.limitMs = limitMs;
        this.clockMs = clockMs;
        this.classPath = classPath;
        this.commandJar = commandJar;
        this.folder = folder;
    }

    /** Uses the jars of the last build. */
    public static CheckEngine open(Repository repository) {
        return open(repository, repository.root().resolve("target/lab"));
    }

    /** The same, with a folder for the temporary files of its processes. */
    public static CheckEngine open(Repository repository, Path folder) {
        TemporaryFiles.deleteIn(folder.resolve("tmp"));
        return new CheckEngine(LabClassPath.of(repository), repository.plainCommandJar(), folder, LIMIT_MS, Pauses.WALL_CLOCK);
    }

    /** Runs the code in this sandbox. Call it before the first job, and give all jobs the same folders. */
    public CheckEngine in(Sandbox sandbox) {
        this.sandbox = sandbox;
        return this;
    }

    public LabReport check(CheckJob job) {
        return check(job, new JobListener() {});
    }

    /** @param asTheyCome receives each check when it ends */
    public LabReport check(CheckJob job, Consumer<CheckResult> asTheyCome) {
        return check(job, new JobListener() {
            @Override
            public void ended(CheckResult check) {
                asTheyCome.accept(check);
            }
        });
    }

    /** @param listener receives events on this thread */
    public LabReport check(CheckJob job, JobListener listener) {
        return checkRest(job, List.of(), listener);
    }

    /** @param passed the checks that have just passed on the same sources. They are in the report, but don't run again */
    public LabReport checkRest(CheckJob job, List<CheckResult> passed, JobListener listener) {
        try (var alone = WorkLock.on(job.work(), listener); var pauses = Pauses.fromNow(clockMs)) {
            return listener.jobBegins().orElseGet(() -> checkAlone(job, passed, listener, pauses));
        }
    }

    private LabReport checkAlone(CheckJob job, List<CheckResult> passed, JobListener listener, Pauses pauses) {
        var progress = new JobProgress(job, job.judge().limitMs(limitMs), listener, pauses);
        progress.takeOver(passed);
        isAbandoned = false;
        if (sandbox.isOn()) {
            var isProgram = job.judge() instanceof OutsideRun;      // it could start our broker in place of its own
            classPath = isProgram ? classPath.withoutBroker() : classPath;
            var given = Stream.of(job.sources(), isProgram ? null : job.finished(), job.checks(), job.signatures(),
                job.work().resolve(WorkLock.FILE));
            sandbox = sandbox.writing(job.work()).reading(given.filter(Objects::nonNull).toList())
                .reading(isProgram ? List.of() : job.judge().files()).reading(job.judge().libraries());
        }
        while (!progress.isOver() && !listener.isCancelled()) {
            var running = take(job, listener);
            begin(running);
            if (listener.isCancelled()) {                   // while the process started, when abandon couldn't reach it
                putBack(running, true);
                break;
            }
            try {
                running.ask(progress.request());
                progress.listenTo(running);
            } catch (IOException e) {
                if (isAbandoned) {
                    return progress.report();
                }
                progress.processDied(running);
            } finally {
                putBack(running, progress.isRunnerReusable() && !job.debug());
                if (!progress.isOver() && !job.debug()) {
                    keepSpare();                            // the next check may end its process, too
                }
            }
        }
        var report = progress.report();
        if (progress.isOver()) {
            listener.jobEnded(report);
        }
        return report;
    }

    /** Cancels the current job and ends its process. Called from another thread. */
    public synchronized void abandon() {
        if (inUse != null) {
            isAbandoned = true;
            inUse.close();
        }
    }

    /** Returns true if {@link #abandon} has ended the last job. */
    public boolean wasAbandoned() {
        return isAbandoned;
    }

    private RunnerProcess take(CheckJob job, JobListener listener) {
        if (job.debug()) {
            var port = freePort();
            listener.waitsForDebugger(port);
            return start(port);
        }
        while (runner != null || spare != null) {
            var waiting = runner != null ? runner : takeSpare();
            runner = null;
            if (waiting.isUsable()) {
                return waiting;
            }
            waiting.close();
        }
        return start(0);
    }

    private RunnerProcess start(int debugPort) {
        return RunnerProcess.start(Runner.class, classPath, commandJar, folder, debugPort, sandbox);
    }

    private RunnerProcess takeSpare() {
        try {
            return spare.join();
        } catch (CompletionException e) {
            return start(0);          // it throws an exception with the reason
        } finally {
            spare = null;
        }
    }

    private static int freePort() {
        try {
            return Ports.take(1).get(0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private synchronized void begin(RunnerProcess running) {
        inUse = running;
    }

    private synchronized void putBack(RunnerProcess used, boolean reusable) {
        inUse = null;
        if (reusable && !isAbandoned) {
            runner = used;
        } else {
            used.close();
        }
    }

    /** Starts another process in the background, for the next job or if the current process ends. */
    public void keepSpare() {
        if (spare == null) {
            spare = CompletableFuture.supplyAsync(() -> start(0), Thread.ofPlatform().daemon()::start);
        }
    }

    /** The same. The process compiles the sources of this job once, because the first compilation is slow. It runs no check. */
    public void keepWarmSpare(CheckJob job) {
        if (spare == null) {
            spare = CompletableFuture.supplyAsync(() -> {
                var fresh = start(0);
                try (var pauses = Pauses.fromNow(clockMs)) {
                    var rehearsal = new JobProgress(job.withWork(folder.resolve("rehearsal")).withOnly(Set.of("nothing")),
                        limitMs, new JobListener() {}, pauses);
                    fresh.ask(rehearsal.request());
                    rehearsal.listenTo(fresh);
                    return fresh;
                } catch (IOException | NotJudged e) {
                    fresh.close();
                    throw new CompletionException(e);       // the next job starts a process of its own
                }
            }, Thread.ofPlatform().daemon()::start);
        }
    }

    @Override
    public void close() {
        if (runner != null) {
            runner.close();
            runner = null;
        }
        if (spare != null) {
            spare.thenAccept(RunnerProcess::close);       // no need to wait: it ends when this process ends
            spare = null;
        }
    }
}
