package minibroker;

import minibroker.runtime.Storage;
import minibroker.topics.PartitionLimit;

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

    /** Returns how many partitions fit into this process. */
    static PartitionLimit partitionLimit(Storage storage) {
        return new PartitionLimit(Runtime.getRuntime().maxMemory(), storage::maxOpenFiles);
    }
}
