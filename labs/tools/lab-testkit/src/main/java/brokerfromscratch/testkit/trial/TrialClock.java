package brokerfromscratch.testkit.trial;

import brokerfromscratch.testkit.forced.TimedCall;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * The time of a trial's monitors. It stands still while anything happens, so no timeout expires because the computer is busy.
 * When the trial is still, the clock jumps to the end of the sleep or timeout, so a pause of an hour takes a moment. Thread-safe.
 */
final class TrialClock implements AutoCloseable {
    /** How long the trial must be still before a sleep ends. */
    static final Duration BEFORE_WAKING = Duration.ofMillis(30);
    /** The same for a timeout. It's longer, because a timeout that comes too early can stop a correct monitor. */
    static final Duration BEFORE_TIMEOUT = Duration.ofMillis(250);
    /** The same for a jump that no call has asked for, because a monitor may only watch the clock. */
    private static final Duration BEFORE_JUMP = Duration.ofMillis(100);
    private static final long FIRST_JUMP_NANOS = TimeUnit.SECONDS.toNanos(4);
    private static final long LONGEST_JUMP_NANOS = TimeUnit.HOURS.toNanos(1);
    /** Each reading takes this long, so that a loop that only reads the clock ends. */
    private static final long READING_NANOS = 1_000;
    /** In a hurry, the waits between these two counts take no time, so that even a loop of many short ones gives up. */
    private static final int FIRST_SKIPPED = 8;
    private static final int LAST_SKIPPED = 5_000;
    private static final ThreadLocal<TrialClock> OF_THREAD = new InheritableThreadLocal<>();
    private static final List<TrialClock> RUNNING = new CopyOnWriteArrayList<>();
    private static volatile boolean hasMetStrayThread;

    private final Trial trial;
    private final Timers timers = new Timers(this);
    private final AtomicLong epochNanos = new AtomicLong(TrialTime.realEpochNanos());
    private volatile boolean isHurried;
    private volatile boolean isClosed;
    private boolean hasToldTimeout;                 // guarded by this, like the next ones
    private int events;
    private int waitsSinceEvent;
    private int jumpsSinceEvent;

    TrialClock(Trial trial) {
        this.trial = trial;
    }

    /** Starts the thread that counts the trial's stillness and runs its timers. */
    void start(ThreadGroup group) {
        RUNNING.add(this);
        Thread.ofPlatform().group(group).name("trial clock").daemon().start(this::run);
    }

    private void run() {
        adoptThread();
        var lastJump = mark();
        while (!isClosed) {
            LockSupport.parkNanos(Stillness.TICK.toNanos());
            trial.stillness().count();
            timers.runDue();
            if (hasWaited(BEFORE_JUMP, lastJump)) {
                jump();
                lastJump = mark();
            }
        }
    }

    /** Lets this thread use this clock, as well as the threads that it starts. */
    void adoptThread() {
        OF_THREAD.set(this);
    }

    static boolean isThreadAdopted() {
        return OF_THREAD.get() != null;
    }

    /** A thread of a shared pool belongs to no trial. It has a clock only while a single trial is running. */
    static Optional<TrialClock> current() {
        var own = OF_THREAD.get();
        if (own != null && !own.isClosed) {
            return Optional.of(own);
        }
        var running = List.copyOf(RUNNING);
        hasMetStrayThread |= own == null && running.size() > 1;
        return running.size() == 1 ? Optional.of(running.getFirst()) : Optional.empty();
    }

    /** Returns whether a thread has been without a clock since the last call. */
    static boolean takeStrayThread() {
        var result = hasMetStrayThread;
        hasMetStrayThread = false;
        return result;
    }

    long epochNanos() {
        return epochNanos.addAndGet(READING_NANOS);
    }

    void pass(long nanos) {
        epochNanos.addAndGet(Math.clamp(nanos, 0, TimeUnit.DAYS.toNanos(1)));
    }

    /** In a hurry, waits end even while a request is open. Use it only while the monitor waits for something that hangs. */
    void hurry(boolean isOn) {
        isHurried = isOn;
    }

    /** Only a fix gets the trial's timeouts. A learner's test may hold up our monitors, and then theirs must not expire. */
    Object timed(TimedCall call) throws Throwable {
        if (call.kind() != TimedCall.Kind.SLEEP && !trial.isOfFix()) {
            return call.proceed();
        }
        return switch (call.kind()) {
            case SLEEP -> sleep(call);
            case TIMEOUT -> call.nanos() <= 0 ? call.proceed() : await(call);
            case TIMER -> call.nanos() <= 0 ? call.proceed() : timers.set(call);
            case OTHER -> trial.consumerCalls().timed(call);
        };
    }

    /** Spring sleeps in slices of 100 ms until the clock says enough. So each sleep in a row overshoots more. */
    private Object sleep(TimedCall call) throws Throwable {
        var nanos = call.name().equals("parkUntil") ? call.nanos() - epochNanos() : call.nanos();
        var began = mark();
        var inRow = countWait();
        while (!isSkipped(inRow) && !hasWaited(BEFORE_WAKING, began) && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(Stillness.TICK.toNanos());
        }
        pass(Math.max(nanos, grown(nanos, inRow)));
        return call.proceedWith(Thread.currentThread().isInterrupted() ? 1 : 0);
    }

    private Object await(TimedCall call) throws Throwable {
        var began = mark();
        var inRow = isHurried ? countWait() : 0;
        return call.proceedUntil(() -> {
            var isTimeUp = isSkipped(inRow) || hasWaited(BEFORE_TIMEOUT, began);
            if (isTimeUp) {
                timeOut(call.nanos());
            }
            return isTimeUp;
        });
    }

    synchronized void timeOut(long nanos) {
        pass(nanos);
        if (isHurried && !hasToldTimeout) {
            hasToldTimeout = true;
            var millis = TimeUnit.NANOSECONDS.toMillis(nanos);
            var time = millis % 1_000 == 0 ? millis / 1_000 + " s" : millis + " ms";
            trial.story().tell("monitor", "reaches its timeout of " + time);
        }
    }

    Stillness.Mark mark() {
        return trial.stillness().mark();
    }

    /** True if a wait that began at the mark is over. */
    boolean hasWaited(Duration stillness, Stillness.Mark began) {
        return isClosed || (isHurried ? trial.stillness().hasIdled(BEFORE_WAKING, began) : trial.isStill(stillness, began));
    }

    private boolean isSkipped(int inRow) {
        return isHurried && inRow >= FIRST_SKIPPED && inRow <= LAST_SKIPPED;
    }

    private synchronized int countWait() {
        forgetIfEvent();
        return waitsSinceEvent++;
    }

    private synchronized void jump() {
        forgetIfEvent();
        pass(grown(FIRST_JUMP_NANOS, jumpsSinceEvent++));
    }

    private void forgetIfEvent() {
        if (events != trial.story().events()) {
            events = trial.story().events();
            waitsSinceEvent = 0;
            jumpsSinceEvent = 0;
        }
    }

    private static long grown(long nanos, int times) {
        return (long) Math.min(nanos * Math.pow(4, times), LONGEST_JUMP_NANOS);
    }

    @Override
    public void close() {
        isClosed = true;
        RUNNING.remove(this);
        OF_THREAD.remove();
    }
}
