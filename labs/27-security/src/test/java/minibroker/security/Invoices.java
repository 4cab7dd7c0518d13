package minibroker.security;

import brokerfromscratch.testkit.Clients;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** The records of the billing team, and the two lines with which another team reads them. */
final class Invoices {
    static final List<String> ALL =
            List.of("customer 17: 41 containers at 2,150 each", "customer 23: 40 containers at 1,400 each");

    private Invoices() {}

    static void write(Clients billing) throws Exception {
        var producer = billing.producer(Map.of("linger.ms", 1_000));          // one batch, so that one poll returns all
        var sent = ALL.stream().map(invoice -> producer.send(new ProducerRecord<>("invoices", invoice))).toList();
        producer.flush();
        for (var result : sent) {
            result.get();
        }
    }

    static List<String> take(Clients anybody) {
        var consumer = anybody.consumer(Map.of("auto.offset.reset", "earliest"));
        var loot = new ArrayList<String>();
        // tag::take[]
        consumer.assign(List.of(new TopicPartition("invoices", 0)));
        consumer.poll(Duration.ofSeconds(10)).forEach(record -> loot.add(record.value()));
        // end::take[]
        return loot;
    }
}
