package brokerfromscratch.lab.check;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;

/**
 * Measures how long a check would have taken on a computer that does nothing else: the CPU time of this process while it
 * calculates, and the time that passes while it waits. If other programs use the CPU, whatever it waits for is late as well, so
 * only a part of that time counts: as large as the part of a core that a thread gets. One thread calls {@link #nanos}.
 */
public final class CheckTime {
    private static final long PERIOD_NANOS = 500_000_000;
    private static final long SAMPLE_NANOS = 10_000_000;
    private static final OperatingSystemMXBean PROCESS = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private final long began = System.nanoTime();
    private long since = began;
    private long cpuSince = PROCESS.getProcessCpuTime();
    private volatile long nanos;                    // until then

    /** Returns the time so far. It grows every half second. */
    public long nanos() {
        if (System.nanoTime() - since >= PERIOD_NANOS) {
            var share = shareOfCore();
            var now = System.nanoTime();
            var cpu = PROCESS.getProcessCpuTime();
            nanos += counted(now - since, cpu - cpuSince, share);
            since = now;
            cpuSince = cpu;
        }
        return nanos;
    }

    /** Returns true if the check has taken at least twice as long as on an idle computer. Any thread may call it. */
    boolean isSlowedDown() {
        return System.nanoTime() - began > 2 * (nanos + PERIOD_NANOS);
    }

    /**
     * Returns the time that counts. For a process that was mostly calculating, that is its CPU time. For one that was mostly
     * waiting, it is the elapsed time, multiplied by the share of a core that it could have had.
     */
    static long counted(long passedNanos, long cpuNanos, double shareOfCore) {
        var possible = (long) (passedNanos * shareOfCore);
        return cpuNanos > possible / 2 ? cpuNanos : possible;
    }

    /** Calculates for a moment, and returns which part of that time this thread was running. */
    private static double shareOfCore() {
        var began = System.nanoTime();
        var cpuBefore = THREADS.getCurrentThreadCpuTime();
        var cpu = 0L;
        while (cpu < SAMPLE_NANOS) {
            cpu = THREADS.getCurrentThreadCpuTime() - cpuBefore;
        }
        return Math.min(1, (double) cpu / (System.nanoTime() - began));
    }
}
