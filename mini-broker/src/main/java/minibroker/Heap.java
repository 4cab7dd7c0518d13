package minibroker;

/** Divides the heap among the layers. */
final class Heap {
    private Heap() {
    }

    /**
     * Returns the memory for each kind of data that clients could otherwise create without limit: producer ids, waiting requests,
     * and responses that they do not read.
     */
    static long shareBytes() {
        return Runtime.getRuntime().maxMemory() / 8;
    }
}
