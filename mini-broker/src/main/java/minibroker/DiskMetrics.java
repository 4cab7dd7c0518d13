package minibroker;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The bytes that this process has read from and written to disks. Reads from the page cache do not count. Only Linux reports
 * them. Kafka: {@code LinuxIoMetricsCollector}.
 */
final class DiskMetrics {
    private static final Path COUNTERS = Path.of("/proc/self/io");
    private static final Map<String, String> NAMES = Map.of(
            "read_bytes", "kafka.server:type=KafkaServer,name=linux-disk-read-bytes",
            "write_bytes", "kafka.server:type=KafkaServer,name=linux-disk-write-bytes");

    private DiskMetrics() {}

    /** Returns a copy of the metrics with these two, or the same metrics if the system does not report them. */
    static Map<String, Map<String, Number>> addedTo(Map<String, Map<String, Number>> metrics) {
        try {
            var lines = Files.readAllLines(COUNTERS);
            var all = new LinkedHashMap<>(metrics);
            lines.stream().map(line -> line.split(": ")).filter(pair -> NAMES.containsKey(pair[0]))
                    .forEach(pair -> all.put(NAMES.get(pair[0]), Map.of("Value", Long.parseLong(pair[1]))));
            return Collections.unmodifiableMap(all);
        } catch (IOException notLinux) {
            return metrics;
        }
    }
}
