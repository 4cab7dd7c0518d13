package brokerfromscratch.lab.check;

import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import jdk.management.VirtualThreadSchedulerMXBean;

/** The threads that were running at one time, to find those that were started later and not stopped. */
record LiveThreads(Set<Thread> threads) {
    /** How long a thread may take to end. */
    private static final long GRACE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    static LiveThreads now() {
        var group = Thread.currentThread().getThreadGroup();
        var found = new Thread[group.activeCount() * 2 + 16];
        var count = group.enumerate(found);
        return new LiveThreads(new HashSet<>(Arrays.asList(found).subList(0, count)));
    }

    /** Returns true if a virtual thread is running. Java lists none of them, so such a process can only be replaced. */
    static boolean hasBusyVirtualThread() {
        return ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class).getMountedVirtualThreadCount() > 0;
    }

    /** Returns true if a monitor of the failure tests has refused to stop. The testkit gives its thread this name. */
    static boolean hasMonitorOnTrial() {
        return now().threads.stream().anyMatch(thread -> thread.getName().equals("monitor on trial"));
    }

    /** Returns a thread of the learner's code that was started since then and is still running. */
    Optional<Thread> leftBehind(LearnerStackTrace learner, ClassLoader loader) {
        var time = new CheckTime();
        while (true) {
            var stranger = now().threads.stream()
                .filter(thread -> !threads.contains(thread) && isLearners(thread, learner, loader)).findFirst();
            if (stranger.isEmpty() || time.nanos() >= GRACE_NANOS) {
                return stranger;
            }
            CheckInProgress.pause();
        }
    }

    /** True if it runs the learner's code, or if it is not a daemon and was started by classes of this run. */
    private static boolean isLearners(Thread thread, LearnerStackTrace learner, ClassLoader loader) {
        return !learner.in(thread.getStackTrace()).isEmpty() || !thread.isDaemon() && thread.getContextClassLoader() == loader;
    }
}
