package ministreams;

import brokerfromscratch.testkit.Clients;
import brokerfromscratch.testkit.InJvmCluster;
import brokerfromscratch.testkit.streams.BrokerTopics;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** {@code lab break 24}: a program with one table for all of its partitions gets a second instance. */
final class ItBreaks {
    private static final List<String> WORDS = List.of("storm", "rain");         // in the partitions 0 and 1

    private final Map<String, Integer> table = new TreeMap<>();
    private final Consumer<String, String> consumer;

    private ItBreaks(Clients clients, String name) {
        consumer = clients.consumer(Map.of("group.id", "count", "group.instance.id", name, "auto.offset.reset", "earliest",
            "heartbeat.interval.ms", 100, "fetch.max.wait.ms", 20));
        consumer.subscribe(List.of("words"));
    }

    public static void main(String[] arguments) throws Exception {
        try (var cluster = InJvmCluster.start(Map.of("group.initial.rebalance.delay.ms", "0"));
                var clients = Clients.of(cluster)) {
            clients.createTopic("words", 2);
            var producer = clients.producer();
            var a = new ItBreaks(clients, "a");
            send(producer, 100);
            BrokerTopics.await("200 words", () -> a.count() == 200);
            a.consumer.commitSync();
            System.out.println("Each word arrives 100 times.");
            a.print("a");
            var b = new ItBreaks(clients, "b");
            BrokerTopics.await("the rebalance", () -> a.count() + b.count() == 200 && !b.consumer.assignment().isEmpty());
            send(producer, 1);
            BrokerTopics.await("202 words", () -> a.count() + b.count() == 202);
            System.out.println("A second instance starts. Each word arrives once more.");
            a.print("a");
            b.print("b");
        }
    }

    /** Polls once, and returns the sum of all counts. */
    private int count() {
        consumer.poll(Duration.ofMillis(20)).forEach(word -> table.merge(word.key(), 1, Integer::sum));
        return table.values().stream().mapToInt(count -> count).sum();
    }

    private void print(String name) {
        var partitions = consumer.assignment().stream().map(TopicPartition::partition).sorted().toList();
        System.out.printf("  instance %s   partitions %-8s %s%n", name, partitions, table);
    }

    private static void send(Producer<String, String> producer, int times) {
        for (int i = 0; i < times; i++) {
            WORDS.forEach(word -> producer.send(new ProducerRecord<>("words", WORDS.indexOf(word), word, word)));
        }
    }
}
