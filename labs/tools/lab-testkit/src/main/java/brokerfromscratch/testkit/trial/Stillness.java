package brokerfromscratch.testkit.trial;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Measures how long nothing has happened in a trial. Time counts only while all its threads wait, so a busy computer can't
 * make a monitor look idle. One thread calls {@link #count}, and any may ask.
 */
final class Stillness {
    static final Duration TICK = Duration.ofMillis(5);
    /** Threads that calculate this long without any event are in an endless loop. */
    private static final Duration MOST_CPU_TIME = Duration.ofSeconds(3);
    private static final int TICKS_PER_CPU_SAMPLE = 20;
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    /** A moment in a trial. */
    record Mark(int events, long idleTicks, long cpuNanos) {}

    private final Story story;
    private final ThreadGroup group;
    private final Thread test = Thread.currentThread();
    private volatile Mark now = new Mark(0, 0, 0);
    private volatile Mark lastEvent = now;
    private long ticks;
    private long cpuNanosAtSample = -1;

    Stillness(Story story, ThreadGroup group) {
        this.story = story;
        this.group = group;
    }

    /** Call this once per tick. */
    void count() {
        var ids = threads().filter(thread -> thread != Thread.currentThread()).mapToLong(Thread::threadId).toArray();
        var isIdle = Arrays.stream(THREADS.getThreadInfo(ids)).filter(Objects::nonNull).noneMatch(each -> isBusy(each, ids));
        var next = new Mark(story.events(), now.idleTicks() + (isIdle ? 1 : 0),
            now.cpuNanos() + (ticks++ % TICKS_PER_CPU_SAMPLE == 0 ? cpuNanosSinceSample(ids) : 0));
        if (next.events() != lastEvent.events()) {
            lastEvent = next;
        }
        now = next;
    }

    /** The sum falls when a thread ends. */
    private long cpuNanosSinceSample(long[] ids) {
        var before = cpuNanosAtSample;
        cpuNanosAtSample = Arrays.stream(ids).map(THREADS::getThreadCpuTime).sum();
        return before < 0 ? 0 : Math.max(0, cpuNanosAtSample - before);
    }

    Mark mark() {
        return now;
    }

    /** True if the threads have waited this long since the mark, whatever has happened in between. */
    boolean hasIdled(Duration time, Mark since) {
        return now.idleTicks() - since.idleTicks() >= time.toNanos() / TICK.toNanos()
            || now.cpuNanos() - since.cpuNanos() > MOST_CPU_TIME.plus(time).toNanos();
    }

    /** True if they have waited this long since the last event. */
    boolean hasLasted(Duration time) {
        var since = lastEvent;
        return since.events() == story.events() && hasIdled(time, since);
    }

    /**
     * A thread that waits for a socket counts as runnable, but it's in native code. One that waits for a lock outside the trial
     * is only delayed, usually because another trial is loading the same class.
     */
    private static boolean isBusy(ThreadInfo thread, long[] ofTrial) {
        return thread.getThreadState() == Thread.State.RUNNABLE && !thread.isInNative()
            || thread.getLockOwnerId() >= 0 && Arrays.stream(ofTrial).noneMatch(id -> id == thread.getLockOwnerId());
    }

    Stream<Thread> threads() {
        var threads = new Thread[2 * group.activeCount() + 2];
        return Stream.concat(Arrays.stream(threads, 0, group.enumerate(threads)), Stream.of(test));
    }
}
