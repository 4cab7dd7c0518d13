package brokerfromscratch.testkit.shell;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The command of JShell that reads the metrics of the session's cluster. */
public final class MetricCommands {
    private static final List<String> OVERVIEW = List.of("ActiveControllerCount", "FencedBrokerCount", "OfflinePartitionsCount",
            "LeaderCount", "UnderReplicatedPartitions", "UnderMinIsrPartitionCount", "IsrShrinksPerSec",
            "OfflineLogDirectoryCount", "RequestHandlerAvgIdlePercent", "MessagesInPerSec", "BytesInPerSec", "BytesOutPerSec");

    private MetricCommands() {}

    /** One value for each broker, by the name of the metric; null if a broker does not run or lacks the metric. */
    public static final class Table extends TreeMap<String, List<Number>> {
        private static final long serialVersionUID = 1;

        @Override
        public String toString() {
            return Screen.uncut(text(), size());
        }

        private String text() {
            var width = keySet().stream().mapToInt(String::length).max().orElse(0);
            return isEmpty() ? "no such metric" : "\n" + " ".repeat(width) + headings() + entrySet().stream()
                .map(row -> ("\n%-" + width + "s").formatted(row.getKey())
                    + row.getValue().stream().map(Table::cell).collect(Collectors.joining())).collect(Collectors.joining());
        }

        /** The brokers of a cluster are numbered from 1. */
        private String headings() {
            return IntStream.rangeClosed(1, firstEntry().getValue().size()).mapToObj(id -> "  broker " + id)
                .collect(Collectors.joining());
        }

        private static String cell(Number value) {
            return String.format(Locale.ROOT, value instanceof Double ? " %9.2f" : " %9s", value == null ? "-" : value);
        }
    }

    /**
     * Returns the metrics whose names in JMX contain all these words. Without words, it returns those to look at first.
     * A meter shows its count, and a duration its median and its 99th percentile.
     */
    public static Table metrics(String... words) {
        return Command.call(Needs.METRICS, () -> table(words));
    }

    private static Table table(String... words) {
        var cluster = ShellCommands.cluster();
        var ids = cluster.brokerIds();
        var table = new Table();
        for (var id : ids) {
            cluster.metrics(id).forEach((name, attributes) -> {
                if (isWanted(name, words)) {
                    rows(name.replaceFirst(".*?(name=|type=(?!.*name=))", ""), attributes).forEach((row, value) -> table
                            .computeIfAbsent(row, first -> new ArrayList<>(Collections.nCopies(ids.size(), null)))
                            .set(ids.indexOf(id), value));
                }
            });
        }
        return table;
    }

    private static boolean isWanted(String name, String... words) {
        return words.length == 0 ? OVERVIEW.stream().anyMatch(first -> name.endsWith("name=" + first))
                : Stream.of(words).allMatch(word -> name.toLowerCase(Locale.ROOT).contains(word.toLowerCase(Locale.ROOT)));
    }

    private static Map<String, Number> rows(String name, Map<String, Number> attributes) {
        if (attributes.containsKey("Mean")) {
            return Map.of(name + " p50", attributes.get("50thPercentile"), name + " p99", attributes.get("99thPercentile"));
        }
        if (!attributes.containsKey("Value") && !attributes.containsKey("Count")) {       // each attribute is a metric
            return attributes.keySet().stream().collect(Collectors.toMap(each -> name + " " + each, attributes::get));
        }
        var ofMeter = attributes.get(name.endsWith("Percent") ? "OneMinuteRate" : "Count");
        return Map.of(name, attributes.getOrDefault("Value", ofMeter));
    }
}
