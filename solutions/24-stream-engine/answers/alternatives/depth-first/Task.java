package ministreams;

import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** Takes each result to the sink before it looks at the next one, as Kafka Streams does. */
public final class Task {
    private final SubTopology part;
    private final Delivery delivery;
    private Store store;
    private ConsumerRecord<String, String> current;

    public Task(SubTopology part, int partition, Delivery delivery, Changelogs changelogs) {
        this.part = part;
        this.delivery = delivery;
        if (part.changelog() != null) {
            store = new Store(new TopicPartition(part.changelog(), partition), delivery);
            store.restore(changelogs);
        }
    }

    public void process(ConsumerRecord<String, String> input) {
        current = input;
        forward(0, new KeyValue(input.key(), input.value()));
    }

    private void forward(int node, KeyValue record) {
        if (node == part.nodes().size()) {
            delivery.send(new ProducerRecord<>(part.sink(), null, current.timestamp(), record.key(), record.value()));
        } else {
            part.nodes().get(node).process(record, store).forEach(result -> forward(node + 1, result));
        }
    }

    public long offsetToCommit() {
        return current.offset() + 1;
    }
}
