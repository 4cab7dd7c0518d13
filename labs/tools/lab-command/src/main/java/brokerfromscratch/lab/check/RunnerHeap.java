package brokerfromscratch.lab.check;

/**
 * The heap of a {@link Runner}. Libraries, thread-local variables and the learner's code can all keep objects of earlier jobs
 * alive, so a runner that keeps too much is replaced before a later job runs out of memory.
 */
public final class RunnerHeap {
    static final int MB = 256;
    static final String RAN_OUT = "memory ran out (" + MB + " MB)";
    static final String SUSPICION = "Is something never released, or is a length from the input used without being checked?";
    /** The exit code of a runner that has no memory left to send a message. */
    static final int EXIT_CODE = 86;

    /** The compiler and JUnit keep about a third of this. */
    private static final long KEPT_BYTES = 96L << 20;
    private static final Runtime JVM = Runtime.getRuntime();
    private static volatile byte[] reserve = new byte[1 << 20];         // is freed to end the process

    private RunnerHeap() {}

    /** Returns true if this process has room for another job. It collects garbage only if the answer depends on that. */
    public static boolean hasRoom() {
        if (usedBytes() > KEPT_BYTES) {
            System.gc();
        }
        return usedBytes() <= KEPT_BYTES;
    }

    private static long usedBytes() {
        return JVM.totalMemory() - JVM.freeMemory();
    }

    /** Returns a task that ends the process if memory runs out. If only its thread ended, the process would just fall silent. */
    static Runnable endingIfFull(Runnable task) {
        return () -> {
            try {
                task.run();
            } catch (OutOfMemoryError _) {
                end();
            }
        };
    }

    /** Ends a process whose heap is full, and the brokers that it has started. */
    static void end() {
        reserve = null;
        try {
            ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
        } finally {
            JVM.halt(EXIT_CODE);
        }
    }
}
