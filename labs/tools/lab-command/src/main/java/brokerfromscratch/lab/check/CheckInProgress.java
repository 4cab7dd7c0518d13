package brokerfromscratch.lab.check;

import brokerfromscratch.lab.check.CheckPlan.CheckClass;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * The check that is running, and all the ways in which it can end: it passes, fails, takes too long, calls {@code System.exit},
 * uses all memory, leaves a thread running, or an error occurs in another thread. Only the first of these counts. If code of the
 * learner is still running after that, the process ends itself.
 */
final class CheckInProgress {
    private static final long TICK_MS = 20;
    /** How long an interrupted check may take to return. */
    private static final long INTERRUPT_GRACE_MS = 2_000;
    /** A moment may take longer, because it starts and kills processes. */
    private static final int MOMENT_LIMITS = 3;
    /** Kafka's clients have time limits of their own. */
    static final String BUSY = "The computer is busy, so this may not be your code's fault. Try again when other "
        + "programs are using less CPU.";
    private static final String TODO = "minibroker.runtime.TodoError: ";

    private final Consumer<RunnerMessage> send;
    private final List<CheckResult> results = new CopyOnWriteArrayList<>();         // of the class that runs
    private final Runnable end;
    private final CapturedOutput output = CapturedOutput.ofThisProcess();
    private final Thread mainThread = Thread.currentThread();
    private final AtomicReference<Running> turn = new AtomicReference<>();
    private volatile LearnerStackTrace learner = new LearnerStackTrace(Set.of());
    private volatile long interruptedAt;            // 0: not
    private volatile String endedElsewhere;         // the check whose result another thread has reported
    private CheckCalls calls;
    private long limitMs;
    private boolean blamesBusyComputer;
    private volatile boolean isSilent;
    private CheckResult last;

    /** A check that is running. */
    private record Running(CheckResult check, long beganNanos, CheckTime time, LiveThreads threadsBefore) {
        static Running of(CheckResult check) {
            return new Running(check, System.nanoTime(), new CheckTime(), LiveThreads.now());
        }

        double seconds() {
            return (System.nanoTime() - beganNanos) / 1e9;
        }
    }

    CheckInProgress(Consumer<RunnerMessage> send, Runnable end) {
        this.send = send;
        this.end = end;
        Runtime.getRuntime().addShutdownHook(new Thread(this::processEnds, "exit"));
        Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> {
            try {
                threadDied(thread, failure);
            } catch (OutOfMemoryError _) {
                RunnerHeap.end();
            }
        });
        var watchdog = new Thread(RunnerHeap.endingIfFull(this::watch), "watchdog");
        watchdog.setDaemon(true);
        watchdog.start();
    }

    /**
     * Prepares for the checks of another class.
     *
     * @param learner finds the learner's lines in stack traces
     * @param limitMs time limit for a check; 0 for none
     */
    void prepare(CheckCalls calls, LearnerStackTrace learner, long limitMs) {
        this.calls = calls;
        this.learner = learner;
        this.limitMs = limitMs;
    }

    /** Checks that judge from outside need no such excuse, because they wait longer on a busy computer. */
    void blameBusyComputer(boolean isPossible) {
        blamesBusyComputer = isPossible;
    }

    /**
     * Runs the wanted checks of a class, and returns their results.
     *
     * @param silently the results are not sent
     */
    List<CheckResult> run(CheckClass checks, ClassLoader loader, boolean silently) {
        results.clear();
        isSilent = silently;
        mainThread.setContextClassLoader(loader);
        var before = LiveThreads.now();
        try {
            calls.run(checks.type(), checks.methods(), checks.wanted(), method -> begin(checks.check(method)),
                (method, failure) -> finish(checks, method, failure));
        } catch (Throwable e) {                                             // JUnit does not catch an OutOfMemoryError
            diedOf(e);
        } finally {
            turn.set(null);
            mainThread.setContextClassLoader(getClass().getClassLoader());
        }
        if (checks.sharesCluster()) {
            before.leftBehind(learner, loader).ifPresent(this::leaked);
        }
        return List.copyOf(results);
    }

    private void begin(CheckResult check) {
        output.renew();
        Thread.interrupted();
        interruptedAt = 0;
        turn.set(Running.of(check));
        announce(new RunnerMessage.Started(check.name()));
    }

    private void finish(CheckClass checks, String method, Throwable failure) {
        interruptedAt = 0;
        var running = turn.getAndSet(null);
        var check = checks.check(method);
        if (check.name().equals(endedElsewhere)) {
            return;
        }
        if (failure instanceof OutOfMemoryError) {
            turn.set(running);
            diedOf(failure);
        }
        var own = running == null || !running.check.equals(check) ? Running.of(check) : running;
        var leak = failure == null && !checks.sharesCluster()
            ? own.threadsBefore.leftBehind(learner, mainThread.getContextClassLoader()) : Optional.<Thread>empty();
        var result = failure == null ? own.check.ended(Status.PASSED, "") : failed(own.check, failure);
        var isLate = blamesBusyComputer && result.status() == Status.FAILED && result.isMoment()
            && "true".equals(calls.text(failure).get("timeout")) && own.time.isSlowedDown();
        tell(own, isLate ? result.suspecting(BUSY) : result);
        leak.ifPresent(this::leaked);
    }

    // ---- after these, the process can continue ----

    private CheckResult failed(CheckResult check, Throwable failure) {
        var text = calls.text(failure);
        if (text.get("kind").equals("skipped")) {
            return check.ended(Status.PASSED, CheckResult.SKIPPED + text.get("message"));
        }
        var todo = text.get("kind").equals("todo") ? text.get("message") : todoIn(output.lines());
        if (todo != null) {
            return check.ended(Status.TODO, todo).in(learner.in(failure));
        }
        var result = check.ended(Status.FAILED, text.get("message")).in(learner.in(failure))
            .breaking(text.getOrDefault("broken", check.must()))
            .comparing(text.get("expected"), text.get("got")).suspecting(text.getOrDefault("suspicion", ""));
        return "true".equals(text.get("unreadable")) ? result.withUnreadableFile() : result;
    }

    /** Finds the message of a todo in the output of a broker in another process. */
    private static String todoIn(List<String> lines) {
        return lines.stream().filter(line -> line.contains(TODO)).findFirst()
            .map(line -> line.substring(line.indexOf(TODO) + TODO.length())).orElse(null);
    }

    // ---- after these, another process must continue ----

    private void watch() {
        while (true) {
            pause();
            var running = turn.get();
            if (running != null && isTimeUp(running) && turn.compareAndSet(running, null)) {
                tell(running, tookTooLong(running));
                giveUp();
            }
            if (interruptedAt != 0 && System.nanoTime() - interruptedAt > INTERRUPT_GRACE_MS * 1_000_000) {
                giveUp();
            }
        }
    }

    static void pause() {
        try {
            Thread.sleep(TICK_MS);                       // the watchdog needs real time, because the learner's code may never end
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean isTimeUp(Running running) {
        return limitMs > 0 && running.time.nanos() >= limitMsOf(running) * 1_000_000;
    }

    private long limitMsOf(Running running) {
        return running.check.isMoment() ? limitMs * MOMENT_LIMITS : limitMs;
    }

    private CheckResult tookTooLong(Running running) {
        var state = mainThread.getState();
        var ofCheck = learner.in(mainThread.getStackTrace());
        var where = ofCheck.isEmpty() ? learner.busyElsewhere() : ofCheck;
        var message = CheckResult.TOOK_TOO_LONG + " " + limitMsOf(running) / 1_000 + " s"
            + (where.isEmpty() ? "; none of your code was running then" : ": your code was still in " + where.get(0));
        return running.check.ended(Status.FAILED, message).in(where).suspecting(where.isEmpty()
            ? "It was waiting for something that never happened. Which code should have triggered it?"
            : ofCheck.isEmpty() || state == Thread.State.RUNNABLE
            ? "Is it an endless loop? What should make its condition false?" : whyItWaits(state));
    }

    private String whyItWaits(Thread.State state) {
        if (state != Thread.State.BLOCKED) {
            return "It was sleeping or waiting there and never woke up.";
        }
        var waiting = ManagementFactory.getThreadMXBean().getThreadInfo(mainThread.threadId());
        return "It waited there for a lock%s. Is the lock's owner waiting for this thread?".formatted(
            waiting == null || waiting.getLockOwnerName() == null ? ""
                : " that is held by the thread \"" + waiting.getLockOwnerName() + "\"");
    }

    /** A shutdown hook. The thread that has called System.exit is still inside that call. */
    private void processEnds() {
        var exits = Thread.getAllStackTraces().values().stream().filter(CheckInProgress::isExit).toList();
        if (exits.isEmpty()) {
            return;                                 // a signal is ending the process, and the exit code says so
        }
        var running = turn.getAndSet(null);
        if (running != null) {
            var where = exits.stream().map(learner::in).filter(lines -> !lines.isEmpty()).findFirst().orElse(List.of());
            var message = "System.exit was called, which ends the whole process" + inFirst(where);
            tell(running, running.check.ended(Status.FAILED, message).in(where)
                .suspecting("A layer must never end the process. Throw an exception instead, and let the caller decide."));
        }
        send.accept(new RunnerMessage.Over(false, false));
    }

    private static boolean isExit(StackTraceElement[] stack) {
        return Arrays.stream(stack).anyMatch(frame -> frame.getMethodName().equals("exit")
            && (frame.getClassName().equals("java.lang.System") || frame.getClassName().equals("java.lang.Runtime")));
    }

    private static String inFirst(List<String> where) {
        return where.isEmpty() ? "" : ": in " + where.get(0);
    }

    private void diedOf(Throwable failure) {
        var running = turn.getAndSet(null);
        if (running != null) {
            var where = learner.in(failure);
            tell(running, (failure instanceof OutOfMemoryError
                ? running.check.ended(Status.FAILED, RunnerHeap.RAN_OUT + inFirst(where)).suspecting(RunnerHeap.SUSPICION)
                : running.check.ended(Status.FAILED, failure.toString())).in(where));
        } else if (failure instanceof OutOfMemoryError) {
            RunnerHeap.end();
        }
        giveUp();
    }

    /** An error has ended another thread, for example a broker's loop. The check would wait for it until its time limit. */
    private void threadDied(Thread thread, Throwable failure) {
        System.err.print("Exception in thread \"" + thread.getName() + "\" ");
        failure.printStackTrace();
        var running = failure instanceof Error ? turn.getAndSet(null) : null;
        if (running != null) {
            endedElsewhere = running.check.name();
            tell(running, failed(running.check, failure));
            interruptedAt = System.nanoTime();
            mainThread.interrupt();
        }
    }

    /** A thread that is still running is a failure of the last check. */
    private void leaked(Thread thread) {
        var place = learner.placeOf(thread);
        var message = "a thread was not stopped: \"%s\" still %s".formatted(thread.getName(),
            place.map(line -> "runs, in " + line).orElse("waits, as the threads of an executor do"));
        announce(new RunnerMessage.Ended(last.ended(Status.FAILED, message).in(place.stream().toList())
            .suspecting("Code that starts a thread must stop it. A layer above the event loop needs no threads.")));
        giveUp();
    }

    private void giveUp() {
        send.accept(new RunnerMessage.Over(false, false));
        end.run();
    }

    private void tell(Running running, CheckResult result) {
        last = result.printing(output.lines(), output.unshown()).lasting(running.seconds());
        results.add(last);
        announce(new RunnerMessage.Ended(last));
    }

    private void announce(RunnerMessage message) {
        if (!isSilent) {
            send.accept(message);
        }
    }
}
