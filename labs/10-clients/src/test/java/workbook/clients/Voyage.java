package workbook.clients;

import brokerfromscratch.testkit.Clients;
import brokerfromscratch.testkit.Cluster;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Three hours of a ship, with Kafka's producer and a real broker. In the second hour, the broker cannot be reached. */
final class Voyage {
    static final int READINGS = 90;
    private static final List<String> CONTAINERS = List.of("container-1", "container-2", "container-7");
    /**
     * Makes a producer give up after half a second. An idempotent one that is still waiting for its id when the broker ends would
     * wait for the broker's return.
     */
    private static final Map<String, Object> GIVES_UP_SOON = Map.of("delivery.timeout.ms", 500, "request.timeout.ms", 500,
        "linger.ms", 0, "max.block.ms", 60_000, "enable.idempotence", false, "metadata.recovery.strategy", "none");

    /** Sends the readings of one hour, and returns a remark. */
    interface Upload {
        String send(List<Reading> readings, Producer<String, Reading> producer) throws InterruptedException;
    }

    private Voyage() {}

    /** Creates the topic, and returns how many records it has at the end. */
    static long sail(Cluster cluster, Clients clients, Map<String, Object> settings, Upload upload) throws Exception {
        clients.createTopic(Reading.TOPIC, SmallTopic.PARTITIONS.size());
        for (int hour = 1; hour <= 3; hour++) {
            var offline = hour == 2;
            var all = new HashMap<>(settings);
            all.put("bootstrap.servers", cluster.bootstrapServers());
            all.putAll(offline ? GIVES_UP_SOON : Map.of());
            try (var producer = new KafkaProducer<>(all, new StringSerializer(), new ReadingSerde().serializer())) {
                if (offline) {
                    producer.partitionsFor(Reading.TOPIC);
                    cluster.brokerIds().forEach(cluster::stop);
                }
                var readings = readings(hour);
                System.out.printf("  hour %d  %-14s %d new readings, %s%n", hour, offline ? "no connection" : "connected",
                    readings.size(), upload.send(readings, producer));
            }
            if (offline) {
                cluster.brokerIds().forEach(cluster::restart);
            }
        }
        var stored = clients.consumer().endOffsets(SmallTopic.PARTITIONS).values().stream().mapToLong(end -> end).sum();
        System.out.printf("The sensors have made %d readings. The topic has %d.%n", READINGS, stored);
        return stored;
    }

    private static List<Reading> readings(int hour) {
        return IntStream.range(0, READINGS / 3).mapToObj(i -> new Reading(CONTAINERS.get(i % CONTAINERS.size()),
            Duration.ofHours(hour).plusMinutes(2L * i).toMillis(), -18)).toList();
    }
}
