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

    /** Returns how many partitions fit into this process. Windows has no limit on open files that a broker could reach. */
    static PartitionLimit partitionLimit() {
        var files = ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                ? unix.getMaxFileDescriptorCount() : -1;        // "unlimited" is negative, too
        return PartitionLimit.of(Runtime.getRuntime().maxMemory(), files > 0 ? files : Long.MAX_VALUE);
    }
}
