package minibroker.compaction;

import brokerfromscratch.testkit.Clients;
import brokerfromscratch.testkit.InJvmCluster;
import brokerfromscratch.testkit.Patience;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/** {@code lab break 11}: a topic with temperature limits grows for ever, or loses a limit that is still valid. */
final class ItBreaks {
    private static final int CHANGES = 1_000;

    private ItBreaks() {}

    public static void main(String[] arguments) throws Exception {
        try (var cluster = InJvmCluster.start(Map.of("log.retention.check.interval.ms", "100"));
                var clients = Clients.of(cluster)) {
            System.out.println("The limit of container-7 is set once. The limit of container-1 changes " + CHANGES + " times.");
            keepForEver(clients);
            keepForOneSecond(clients);
        }
    }

    private static void keepForEver(Clients clients) throws Exception {
        clients.createTopic("limits", 1, Map.of("retention.ms", "-1"));
        setLimits(clients, "limits");
        System.out.println();
        System.out.println("retention.ms=-1    nothing is deleted");
        print(clients, "limits");
    }

    private static void keepForOneSecond(Clients clients) throws Exception {
        clients.createTopic("new-limits", 1, Map.of("retention.ms", "1000", "segment.ms", "100"));
        setLimits(clients, "new-limits");
        var partition = new TopicPartition("new-limits", 0);
        var producer = clients.producer();
        var consumer = clients.consumer();
        var latest = new ProducerRecord<>("new-limits", "container-1", "-20");
        Patience.await("the first limits are deleted", Duration.ofSeconds(30)).pollInterval(Duration.ofMillis(200)).until(() -> {
            producer.send(latest).get();
            return consumer.beginningOffsets(List.of(partition)).get(partition) > CHANGES;
        });
        stopRetention(clients, "new-limits");
        producer.send(latest).get();
        System.out.println();
        System.out.println("retention.ms=1000  old records are deleted");
        print(clients, "new-limits");
    }

    /** On a busy machine, the monitor needs more than a second, and retention would delete what it is about to read. */
    private static void stopRetention(Clients clients, String topic) throws Exception {
        var forEver = new AlterConfigOp(new ConfigEntry("retention.ms", "-1"), AlterConfigOp.OpType.SET);
        var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        clients.admin().incrementalAlterConfigs(Map.of(resource, List.of(forEver))).all().get();
    }

    private static void setLimits(Clients clients, String topic) {
        var producer = clients.producer();
        producer.send(new ProducerRecord<>(topic, "container-7", "-18"));
        for (int i = 1; i <= CHANGES; i++) {
            producer.send(new ProducerRecord<>(topic, "container-1", i % 2 == 0 ? "-20" : "-21"));
        }
        producer.flush();
    }

    /** A new monitor reads all limits. */
    private static void print(Clients clients, String topic) {
        var partition = new TopicPartition(topic, 0);
        var consumer = clients.consumer();
        consumer.assign(List.of(partition));
        consumer.seekToBeginning(List.of(partition));
        var end = consumer.endOffsets(List.of(partition)).get(partition);
        var limits = new TreeMap<String, String>();
        var read = 0;
        while (consumer.position(partition) < end) {
            for (var limit : consumer.poll(Duration.ofMillis(100))) {
                limits.put(limit.key(), limit.value());
                read++;
            }
        }
        var what = read > CHANGES ? read + " records for two limits" : "the records that are left";
        System.out.println("  A new monitor reads " + what + ".");
        for (var container : List.of("container-1", "container-7")) {
            System.out.printf("  %s  %s%n", container, limits.getOrDefault(container, "no limit: it was deleted"));
        }
    }
}
