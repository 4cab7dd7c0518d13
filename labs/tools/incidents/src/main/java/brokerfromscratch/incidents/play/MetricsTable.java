package brokerfromscratch.incidents.play;

import brokerfromscratch.brokers.metrics.Samples;
import brokerfromscratch.brokers.metrics.Samples.Sample;
import brokerfromscratch.incidents.scene.Measurements;
import brokerfromscratch.incidents.scene.SecondSite;
import brokerfromscratch.lab.OperatingSystem;
import brokerfromscratch.lab.Terminal;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints metrics, with a column for each broker. */
record MetricsTable(Measurements now, Terminal terminal) {
    /** The same for all incidents, so the choice gives nothing away. */
    static final List<String> DASHBOARD = List.of(
        "kafka_controller_kafkacontroller_activecontrollercount",
        "kafka_controller_kafkacontroller_offlinepartitionscount",
        "kafka_log_logmanager_offlinelogdirectorycount",
        "kafka_server_brokertopicmetrics_bytesin_total",
        "kafka_server_brokertopicmetrics_bytesout_total",
        "kafka_server_replicamanager_leadercount",
        "kafka_server_replicamanager_partitionswithlatetransactionscount",
        "kafka_server_replicamanager_underminisrpartitioncount",
        "kafka_server_replicamanager_underreplicatedpartitions",
        Measurements.LAG,
        SecondSite.LAG,
        "kafka_consumer_time_between_poll_max",
        "kafka_producer_connection_close_total",
        "kafka_producer_record_error_total",
        "kafka_producer_record_send_total");

    void dashboard() {
        print(sample -> DASHBOARD.contains(sample.name()) && !sample.labels().contains("topic="));
        terminal.say("A _total counts from the start of its process. To search all metrics: %s incident metrics WORD",
            OperatingSystem.labCommand());
    }

    /** Prints the metrics that contain all words. Kafka's own spelling, such as BytesInPerSec or record-error, works too. */
    void search(List<String> words) {
        var wanted = words.stream().map(word -> plain(word).replace("persec", "")).toList();
        Predicate<Sample> matches = sample -> wanted.stream().allMatch(plain(title(sample))::contains);
        if (now.all().all().stream().noneMatch(matches)) {
            terminal.say("No metric contains " + String.join(" and ", words) + ".");
        }
        print(matches);
    }

    private void print(Predicate<Sample> wanted) {
        var width = now.all().all().stream().filter(wanted).mapToInt(sample -> title(sample).length()).max().orElse(1);
        table(width, now.brokers().keySet(), now.brokers().values(), wanted);
        table(width, List.of("clients"), List.of(now.applications()), wanted);
    }

    private void table(int width, Collection<String> headings, Collection<Samples> columns, Predicate<Sample> wanted) {
        var titles = columns.stream().flatMap(column -> column.all().stream()).filter(wanted).map(MetricsTable::title)
            .distinct().sorted().toList();
        if (titles.isEmpty()) {
            return;
        }
        var values = columns.stream().map(column -> column.all().stream()
            .collect(Collectors.toMap(MetricsTable::title, MetricsTable::number, (first, second) -> first))).toList();
        row(width, "", headings.stream());
        titles.forEach(title -> row(width, title, values.stream().map(column -> column.getOrDefault(title, "-"))));
        terminal.say("");
    }

    private void row(int width, String title, Stream<String> cells) {
        terminal.say("%-" + width + "s%s", title, cells.map(" %11s"::formatted).collect(Collectors.joining()));
    }

    private static String title(Sample sample) {
        return sample.name() + (sample.labels().isEmpty() ? "" : "{" + sample.labels().replace("\"", "") + "}");
    }

    private static String number(Sample sample) {
        return (sample.value() == Math.rint(sample.value()) ? "%,.0f" : "%,.2f").formatted(sample.value());
    }

    private static String plain(String text) {
        return text.toLowerCase(Locale.ROOT).replaceAll("[-_.]", "");
    }
}
