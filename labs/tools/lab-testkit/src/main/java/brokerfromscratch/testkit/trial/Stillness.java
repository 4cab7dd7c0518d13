package brokerfromscratch.testkit.trial;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.locks.LockSupport;

/**
 * Measures how long nothing has happened in a trial. Time counts only while all its threads wait, so a busy computer can't
 * make a monitor look idle. Thread-safe.
 */
final class Stillness {
    private static final Duration TICK = Duration.ofMillis(5);
    /** Monitors that calculate this long without any event are in an endless loop. */
    private static final Duration MOST_CPU_TIME = Duration.ofSeconds(3);
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private final Story story;
    private final ThreadGroup group;
    private int events = -1;
    private long ticks;
    private long cpuNanosAtEvent;

    Stillness(Story story, ThreadGroup group) {
        this.story = story;
        this.group = group;
    }

    /** Waits for a moment. */
    void tick() {
        LockSupport.parkNanos(TICK.toNanos());
        if (Thread.currentThread().isInterrupted()) {
            throw new CancellationException();
        }
        count();
    }

    private synchronized void count() {
        if (events != story.events()) {
            events = story.events();
            ticks = 0;
            cpuNanosAtEvent = cpuNanos();
        } else if (Arrays.stream(THREADS.getThreadInfo(threadIds())).filter(Objects::nonNull).noneMatch(Stillness::isBusy)) {
            ticks++;
        }
    }

    synchronized boolean hasLasted(Duration time) {
        return events == story.events()
            && (ticks >= time.dividedBy(TICK) || cpuNanos() - cpuNanosAtEvent > MOST_CPU_TIME.plus(time).toNanos());
    }

    /** A thread that waits for a socket counts as runnable, but it's in native code. */
    private static boolean isBusy(ThreadInfo thread) {
        return thread.getThreadState() == Thread.State.RUNNABLE && !thread.isInNative();
    }

    private long cpuNanos() {
        return Arrays.stream(threadIds()).map(THREADS::getThreadCpuTime).sum();
    }

    private long[] threadIds() {
        var threads = new Thread[2 * group.activeCount() + 2];
        return Arrays.stream(threads, 0, group.enumerate(threads)).mapToLong(Thread::threadId).toArray();
    }
}
