package brokerfromscratch.testkit.compare;

import brokerfromscratch.brokers.machine.Processes;
import brokerfromscratch.testkit.ApacheCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads the log files of a partition with Apache Kafka's DumpLogSegments, for both brokers. */
final class SegmentDump {
    private static final Pattern FIELD = Pattern.compile("([A-Za-z]+): (\\S+)");

    private SegmentDump() {}

    /** Returns the log files of the segments, sorted by name. */
    static List<Path> logs(Path partition) throws IOException {
        try (var files = Files.list(partition)) {
            return files.filter(file -> file.toString().endsWith(".log")).sorted().toList();
        }
    }

    /** Returns the names and sizes of the log files. */
    static Map<String, String> sizes(Path partition) throws IOException {
        var sizes = new LinkedHashMap<String, String>();
        for (var log : logs(partition)) {
            sizes.put(log.getFileName().toString(), Files.size(log) + " bytes");
        }
        return sizes;
    }

    /** Returns the batches and records of a log. Each has a few fields that begin with its offset: {@code batch 0: crc}. */
    static Map<String, String> read(Path log) throws IOException {
        var tool = Processes.run(Processes.java("-Dlog4j2.level=OFF", "-cp", ApacheCluster.classPath(),
            "org.apache.kafka.tools.DumpLogSegments", "--print-data-log", "--files", log.toString()));
        if (tool.exitCode() != 0) {
            throw new IllegalStateException("DumpLogSegments failed on " + log + ". Its output:\n" + tool.output());
        }
        return fields(tool.output().lines().toList());
    }

    /**
     * Parses lines such as {@code baseOffset: 0 lastOffset: 2 ...}, and for records
     * {@code | offset: 0 CreateTime: ... payload: x}.
     */
    static Map<String, String> fields(List<String> lines) {
        var fields = new LinkedHashMap<String, String>();
        for (var line : lines) {
            var isRecord = line.startsWith("| offset: ");
            if (isRecord || line.startsWith("baseOffset: ")) {
                var values = new LinkedHashMap<String, String>();
                FIELD.matcher(line).results().forEach(found -> values.put(found.group(1), found.group(2)));
                if (isRecord) {
                    fields.put("  record " + values.remove("offset"), shown(values, "key", "payload", "CreateTime"));
                } else {
                    values.entrySet().removeIf(field -> List.of("false", "OptionalLong.empty").contains(field.getValue()));
                    var batch = "batch " + values.remove("baseOffset") + ": ";
                    values.forEach((name, value) -> fields.put(batch + name, value));
                }
            }
        }
        return fields;
    }

    private static String shown(Map<String, String> values, String... names) {
        return List.of(names).stream().filter(values::containsKey).map(name -> name + " " + values.get(name))
            .collect(Collectors.joining(", "));
    }
}
