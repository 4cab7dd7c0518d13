package workbook.operations;

import static org.awaitility.Awaitility.await;

import brokerfromscratch.testkit.Clients;
import brokerfromscratch.testkit.Cluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Two hours of a small fleet on three brokers, in a few seconds. Retention looks at the timestamps of records, so the readings
 * get those of the last two hours.
 */
final class SmallFleet {
    static final Workload LOAD = new Workload(10, 200, Duration.ofHours(1), 2, 5);
    static final int PARTITIONS = 3;
    static final int SEGMENT_BYTES = 1 << 20;
    static final String FAST_RETENTION = "log.retention.check.interval.ms=100";

    private static final String TOPIC = "readings";
    private static final String VALUE = "x".repeat(176);       // with its key and all headers, just under 200 bytes
    private static final Duration HISTORY = Duration.ofHours(2);
    private static final int READINGS = (int) HISTORY.toSeconds() * LOAD.recordsPerSecond();
    private static final List<TopicPartition> ALL =
            IntStream.range(0, PARTITIONS).mapToObj(partition -> new TopicPartition(TOPIC, partition)).toList();

    private final Cluster cluster;
    private final Clients clients;

    /** Creates the topic, and writes the two hours. Nothing is deleted yet. */
    SmallFleet(Cluster cluster, Clients clients) throws Exception {
        this.cluster = cluster;
        this.clients = clients;
        clients.createTopic(TOPIC, PARTITIONS, Map.of("segment.bytes", "" + SEGMENT_BYTES, "retention.ms", "-1"));
        var producer = patientProducer();
        send(producer, HISTORY, System.currentTimeMillis() - HISTORY.toMillis());
        producer.flush();
    }

    /** Lets each group read all readings. Returns what the brokers have sent, for each second of the two hours. */
    long bytesOutPerSecond() {
        for (int group = 0; group < LOAD.groups(); group++) {
            var consumer = clients.consumer(Map.of("auto.offset.reset", "earliest", "request.timeout.ms", 60_000));
            consumer.assign(ALL);
            for (int read = 0; read < READINGS; ) {
                read += consumer.poll(Duration.ofSeconds(1)).count();
            }
        }
        return (count("BytesOutPerSec") + count("ReplicationBytesOutPerSec")) / HISTORY.toSeconds();
    }

    /** Sets the retention, and waits until each replica has deleted its old segments. */
    long diskBytesOfFullestBroker() throws Exception {
        var retention = new ConfigEntry("retention.ms", "" + LOAD.retention().toMillis());
        clients.admin().incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, TOPIC),
                List.of(new AlterConfigOp(retention, AlterConfigOp.OpType.SET)))).all().get();
        var largestAfterDeletion = (long) READINGS * LOAD.bytesPerRecord() / 2 / PARTITIONS + SEGMENT_BYTES;
        await("the deletion of old segments").atMost(Duration.ofSeconds(45)).until(() ->
                cluster.brokerIds().stream().flatMap(id -> sizes(id).stream()).allMatch(size -> size <= largestAfterDeletion));
        return cluster.brokerIds().stream().mapToLong(id -> sizes(id).stream().mapToLong(size -> size).sum()).max().orElseThrow();
    }

    /** Returns how much of its buffer a producer uses when it has sent nothing for this long. Ends the cluster for that. */
    long bufferBytesAfter(Duration outage) throws Exception {
        var producer = patientProducer();
        producer.partitionsFor(TOPIC);
        cluster.brokerIds().forEach(cluster::kill);
        send(producer, outage, System.currentTimeMillis());
        return metric(producer, "buffer-total-bytes") - metric(producer, "buffer-available-bytes");
    }

    /** It sends only full batches, so that the sizes are the same in each run. */
    private Producer<String, String> patientProducer() {
        return clients.producer(Map.of("linger.ms", 60_000, "request.timeout.ms", 60_000, "delivery.timeout.ms", 120_000,
                "metadata.recovery.strategy", "none"));
    }

    private static void send(Producer<String, String> producer, Duration time, long fromMs) {
        for (int i = 0; i < time.toSeconds() * LOAD.recordsPerSecond(); i++) {
            var timestampMs = fromMs + i * 1_000L / LOAD.recordsPerSecond();
            producer.send(new ProducerRecord<>(TOPIC, i % PARTITIONS, timestampMs, "container-" + (10 + i % 90), VALUE));
        }
    }

    private List<Long> sizes(int brokerId) {
        var metrics = cluster.metrics(brokerId);
        return ALL.stream().map(each -> "kafka.log:type=Log,name=Size,topic=" + TOPIC + ",partition=" + each.partition())
                .map(name -> metrics.get(name).get("Value").longValue()).toList();
    }

    private long count(String meter) {
        return cluster.brokerIds().stream().mapToLong(id ->
                cluster.metrics(id).get("kafka.server:type=BrokerTopicMetrics,name=" + meter).get("Count").longValue()).sum();
    }

    private static long metric(Producer<?, ?> producer, String name) {
        return producer.metrics().entrySet().stream().filter(each -> each.getKey().name().equals(name))
                .mapToLong(each -> ((Number) each.getValue().metricValue()).longValue()).findFirst().orElseThrow();
    }
}
