package brokerfromscratch.checks.differential;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import brokerfromscratch.brokers.ApacheKafka;
import brokerfromscratch.brokers.BrokerJar;
import brokerfromscratch.brokers.metrics.Exporter;
import brokerfromscratch.brokers.metrics.Samples;
import brokerfromscratch.testkit.ApacheCluster;
import brokerfromscratch.testkit.TemporaryFolders.IfPossible;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Brings three nodes of Apache Kafka and then three of ours into the situations of {@link MeasuredCluster}, and compares each
 * metric that we have, as Prometheus sees it. It must be equal on each broker, unless {@link Likeness} names it.
 */
@Tag("differential")
@DisplayName("The metrics of mini-broker")
class MetricsDifferentialCheck {
    private static final Path JAR = Path.of(System.getProperty("mini-broker.jar")).toAbsolutePath();
    private static final Duration BETWEEN_READINGS = Duration.ofSeconds(6);        // our new names appear within five seconds

    /** What Strimzi's dashboards for Kafka and for KRaft show, apart from the metrics of the JVM and of Kubernetes. */
    private static final Map<String, String> OF_STRIMZI = Map.of(
            "kafka_server_brokertopicmetrics_", "bytesin_total bytesout_total messagesin_total totalproducerequests_total "
                    + "failedproducerequests_total totalfetchrequests_total failedfetchrequests_total",
            "kafka_server_replicamanager_", "leadercount partitioncount underreplicatedpartitions",
            "kafka_server_raftmetrics_", "current_state current_epoch current_leader current_vote high_watermark log_end_offset "
                    + "append_records_rate fetch_records_rate commit_latency_avg",
            "kafka_server_raftchannelmetrics_", "incoming_byte_total outgoing_byte_total request_total response_total",
            "kafka_server_", "socket_server_metrics_connection_count kafkarequesthandlerpool_requesthandleravgidle_percent "
                    + "kafkaserver_linux_disk_read_bytes kafkaserver_linux_disk_write_bytes",
            "kafka_controller_", "kafkacontroller_activecontrollercount kafkacontroller_offlinepartitionscount "
                    + "controllerstats_uncleanleaderelections_total",
            "kafka_cluster_partition_", "atminisr underminisr replicascount",
            "kafka_", "log_log_size network_socketserver_networkprocessoravgidle_percent");

    /** What must be alike. The first constant applies whose pattern is found in "name{labels} in situation". */
    private enum Likeness {
        /**
         * Times, and what depends on how often clients ask, on who was faster, or on the format of internal topics. Kafka misses
         * an expansion if the metadata is faster than the controller's response, so it may count none of them.
         */
        NAME("timems|_percent|linux_disk_read|_(requests|errors)_total.*request=\"(?!Produce)|topic=\"__"
                + "|raftmetrics_(current_vote|commit_latency|append_records|fetch_records)"
                + "|isrexpands.* in (a leader was elected|broker 3 is back|a directory|two groups)"
                + "|(_log_(size|logendoffset).*-moves|maxlag).* in two replicas are being moved"),
        /**
         * Counts that depend on timing: their sums must be 0 in both clusters, or in neither. Kafka calls it unclean when a
         * killed last replica leads again.
         */
        SIGN("totalfetchrequests|replicationbytesout|linux_disk_write|connection_count|raftchannelmetrics"
                + "|raftmetrics_(?!current_state)|brokertopicmetrics_\\w+\\{} in two groups"
                + "|isrexpands|uncleanleaderelections.* in (broker 3 is back|a directory|two groups)"),
        /** Any node can be the controller. */
        SUM("activecontrollercount|raftmetrics_current_state"),
        VALUE("");

        private final Pattern pattern;

        Likeness(String regex) {
            this.pattern = Pattern.compile(regex);
        }

        static Likeness of(String series, String situation) {
            return Stream.of(values()).filter(each -> each.pattern.matcher(series + " in " + situation).find()).findFirst()
                    .orElseThrow();
        }

        /** Returns the part of the values of three brokers that is compared. */
        String compared(double[] values) {
            return switch (this) {
                case NAME -> "any";
                case SIGN -> Arrays.stream(values).sum() > 0 ? "positive" : "0";
                case SUM -> "sum " + Arrays.stream(values).sum();
                case VALUE -> Arrays.toString(values);
            };
        }
    }

    /** The values of three brokers, by "name{labels}". A missing one counts as 0: Kafka creates many at their first use. */
    private record Reading(String situation, Map<String, double[]> values) {
        static Reading of(String situation, List<Samples> brokers) {
            var values = new TreeMap<String, double[]>();
            for (int i = 0; i < brokers.size(); i++) {
                for (var sample : brokers.get(i).all()) {
                    var labels = sample.labels().replaceFirst(",networkProcessor=\"\\d+\"", "");
                    if (sample.name().startsWith("kafka_") && !labels.contains("__cluster_metadata")) {
                        values.computeIfAbsent(sample.name() + "{" + labels + "}", first -> new double[3])[i] += sample.value();
                    }
                }
            }
            return new Reading(situation, values);
        }

        String compared(String series) {
            return Likeness.of(series, situation).compared(values.getOrDefault(series, new double[3]));
        }

        Stream<String> names() {
            return values.keySet().stream().map(MetricsDifferentialCheck::nameOf);
        }

        /** Returns the values that should not change while the situation lasts. */
        List<String> steadyValues() {
            return values.keySet().stream().filter(series -> series.matches("kafka_(cluster|log_log_|server_replicaman).*"))
                    .map(series -> series + compared(series)).toList();
        }
    }

    @Test
    @DisplayName("have the values of Apache Kafka's while replicas move, a broker is killed, and a directory fails")
    void sameValues(@TempDir(deletionStrategy = IfPossible.class) Path folder) throws Exception {
        var kafka = readings(folder.resolve("kafka"), ApacheKafka.of(ApacheCluster.classPath()));
        var ours = readings(folder.resolve("ours"), BrokerJar.of(JAR));
        var names = new TreeSet<>(ours.stream().flatMap(Reading::names).toList());

        var report = new ArrayList<String>();
        for (int i = 0; i < ours.size(); i++) {
            report.addAll(compare(kafka.get(i), ours.get(i), names));
        }
        Files.write(Path.of("target/metrics-differential.txt"), report);

        assertThat(report.stream().filter(line -> line.startsWith("DIFFERS"))).isEmpty();
        var namesOfKafka = new TreeSet<>(kafka.stream().flatMap(Reading::names).toList());
        assertThat(names).filteredOn(name -> !namesOfKafka.contains(name)).as("names that Kafka does not have").isEmpty();
        assertThat(OF_STRIMZI.entrySet().stream()
                .flatMap(group -> Stream.of(group.getValue().split(" ")).map(name -> group.getKey() + name)))
                .filteredOn(name -> !names.contains(name) && (OS.LINUX.isCurrentOs() || !name.contains("linux")))
                .as("names that we lack").isEmpty();
    }

    private static List<String> compare(Reading kafka, Reading ours, TreeSet<String> names) {
        var all = new TreeSet<>(ours.values().keySet());
        kafka.values().keySet().stream().filter(series -> names.contains(nameOf(series))).forEach(all::add);
        return all.stream().filter(series -> Likeness.of(series, ours.situation()) != Likeness.NAME)
                .map(series -> "%s %s: %s is %s in Kafka, and %s here".formatted(
                        kafka.compared(series).equals(ours.compared(series)) ? "same" : "DIFFERS", ours.situation(), series,
                        kafka.compared(series), ours.compared(series))).toList();
    }

    private static List<Reading> readings(Path folder, Function<Path, List<String>> command) throws Exception {
        var readings = new ArrayList<Reading>();
        try (var cluster = new MeasuredCluster(Files.createDirectory(folder), Exporter.onFreePorts(JAR), command)) {
            for (var situation : cluster.situations()) {
                situation.getValue().reach();
                readings.add(whenSteady(cluster, situation.getKey()));
            }
        }
        return readings;
    }

    /** Reads until two readings agree, because each broker learns of a change a little after the controller. */
    private static Reading whenSteady(MeasuredCluster cluster, String situation) {
        var last = new AtomicReference<>(new Reading(situation, Map.of()));
        await(situation).atMost(Duration.ofMinutes(3)).pollDelay(Duration.ofSeconds(2)).pollInterval(BETWEEN_READINGS)
                .ignoreExceptions().until(() -> {
                    var now = Reading.of(situation, cluster.metrics());
                    return last.getAndSet(now).steadyValues().equals(now.steadyValues()) && !now.values().isEmpty();
                });
        return last.get();
    }

    private static String nameOf(String series) {
        return series.substring(0, series.indexOf('{'));
    }
}
