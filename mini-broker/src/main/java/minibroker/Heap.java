package minibroker;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;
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
    static PartitionLimit partitionLimit() {
        return new PartitionLimit(Runtime.getRuntime().maxMemory(), Heap::maxOpenFiles);
    }

    /** Windows has no limit that a broker could reach. Elsewhere, a negative number means the same. */
    private static long maxOpenFiles() {
        var files = ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                ? unix.getMaxFileDescriptorCount() : -1;
        return files > 0 ? files : Long.MAX_VALUE;
    }
}
