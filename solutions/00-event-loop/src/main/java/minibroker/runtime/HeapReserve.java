package minibroker.runtime;

/**
 * Keeps a small part of the heap free. When the heap is full, Java throws at whichever code allocates next, which may be the
 * event loop or the quorum. So work that collects memory over many turns calls {@link #require}, and is the first to fail.
 */
public final class HeapReserve {
    /** The collector G1 divides the heap into regions of at least 1 MiB, and can't use the last few. */
    private static final long LEAST_BYTES = 4 << 20;
    private static final int PARTS_OF_THE_HEAP = 32;

    private HeapReserve() {}

    /**
     * Returns if the reserve is free. After a collection it asks for one part more, so that the next call needs none.
     *
     * @throws OutOfMemoryError if it isn't
     */
    public static void require() {
        var partBytes = Runtime.getRuntime().maxMemory() / PARTS_OF_THE_HEAP;
        if (freeBytes() < LEAST_BYTES + partBytes) {
            System.gc();                                        // until then, garbage counts as used
            if (freeBytes() < LEAST_BYTES + 2 * partBytes) {
                throw new OutOfMemoryError("only " + (freeBytes() >> 10) + " KiB of the heap are left");
            }
        }
    }

    private static long freeBytes() {
        var runtime = Runtime.getRuntime();
        return runtime.maxMemory() - runtime.totalMemory() + runtime.freeMemory();
    }
}
