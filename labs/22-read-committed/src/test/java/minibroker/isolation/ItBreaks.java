package minibroker.isolation;

import brokerfromscratch.testkit.Clients;
import brokerfromscratch.testkit.InJvmCluster;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** {@code lab break 22}: a consumer with the default settings reads an alarm that is then aborted. */
final class ItBreaks {
    private static final TopicPartition ALARMS = new TopicPartition("alarms", 0);
    private static final ProducerRecord<String, String> ALARM = new ProducerRecord<>(ALARMS.topic(), "container 7 is too warm");

    private ItBreaks() {}

    public static void main(String[] arguments) throws Exception {
        try (var cluster = InJvmCluster.start(Map.of("transaction.state.log.num.partitions", "1"));
                var clients = Clients.of(cluster)) {
            clients.createTopic(ALARMS.topic(), 1);
            var consumer = clients.consumer(Map.of("auto.offset.reset", "earliest"));
            consumer.assign(List.of(ALARMS));
            startAndSend(clients);
            show("Monitor A sends an alarm in a transaction, and freezes.", Clients.next(consumer, 1));
            startAndSend(clients).commitTransaction();
            show("Monitor B starts, which aborts it. B sends the alarm again, and commits.", Clients.next(consumer, 1));
            show("One alarm is committed. Another consumer starts now.", clients.read(ALARMS, 2));
        }
    }

    private static Producer<String, String> startAndSend(Clients clients) throws Exception {
        var monitor = clients.producer(Map.of("transactional.id", "monitor"));
        monitor.initTransactions();
        monitor.beginTransaction();
        monitor.send(ALARM).get();
        return monitor;
    }

    private static void show(String event, List<ConsumerRecord<String, String>> records) {
        System.out.println(event);
        records.forEach(alarm -> System.out.println("  the consumer reads offset " + alarm.offset() + ": " + alarm.value()));
    }
}
