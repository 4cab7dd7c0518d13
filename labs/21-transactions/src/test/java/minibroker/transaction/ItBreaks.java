package minibroker.transaction;

import brokerfromscratch.testkit.Clients;
import brokerfromscratch.testkit.InJvmCluster;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** {@code lab break 21}: a program pauses between two records, is replaced, and then continues. */
final class ItBreaks {
    private static final ProducerRecord<String, String> ALARM = new ProducerRecord<>("alarms", "container 7 is too warm");
    private static final ProducerRecord<String, String> TICKET = new ProducerRecord<>("tickets", "repair container 7");

    private ItBreaks() {}

    public static void main(String[] arguments) throws Exception {
        try (var cluster = InJvmCluster.start(Map.of()); var clients = Clients.of(cluster)) {
            clients.createTopic(ALARM.topic(), 1);
            clients.createTopic(TICKET.topic(), 1);
            var consumer = clients.consumer();
            var old = clients.producer();
            old.send(ALARM).get();
            show("Container 7 is too warm. Monitor A sends the alarm, and freezes before the ticket.", consumer);
            var successor = clients.producer();
            successor.send(ALARM).get();
            successor.send(TICKET).get();
            show("A is taken for dead. Monitor B starts, and does the unfinished work again.", consumer);
            old.send(TICKET).get();
            show("A was not dead. It continues with its next line.", consumer);
        }
    }

    private static void show(String event, Consumer<String, String> consumer) {
        var alarms = new TopicPartition(ALARM.topic(), 0);
        var tickets = new TopicPartition(TICKET.topic(), 0);
        var ends = consumer.endOffsets(List.of(alarms, tickets));
        System.out.printf("%s%n  alarms: %d   tickets: %d%n", event, ends.get(alarms), ends.get(tickets));
    }
}
