package ministreams;

import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** Runs one sub-topology for one partition of its source topic. It shares no state with other tasks, so it can move alone. */
public final class Task {
    // lesson-member::step1[]
    private final SubTopology part;
    private final Delivery delivery;
    private final Store store;                  // null without a changelog
    private long nextOffset;
    // end::step1

    /** Creates the task for this partition number. If the sub-topology has a changelog, the task's store is restored now. */
    public Task(SubTopology part, int partition, Delivery delivery, Changelogs changelogs) {
        // lesson::step1[todo="remember what you need, and restore the store if there is one"]
        this.part = part;
        this.delivery = delivery;
        store = part.changelog() == null ? null : new Store(new TopicPartition(part.changelog(), partition), delivery);
        if (store != null) {
            store.restore(changelogs);
        }
        // end::step1
    }

    /** Passes a record through all nodes, and sends the results to the sink topic with the timestamp of this record. */
    public void process(ConsumerRecord<String, String> input) {
        // lesson::step1[todo="pass the record through the nodes, and send the results"]
        // tag::process[]
        var records = List.of(new KeyValue(input.key(), input.value()));
        for (var node : part.nodes()) {
            var results = new ArrayList<KeyValue>();
            records.forEach(record -> results.addAll(node.process(record, store)));
            records = results;
        }
        for (var record : records) {
            delivery.send(new ProducerRecord<>(part.sink(), null, input.timestamp(), record.key(), record.value()));
        }
        nextOffset = input.offset() + 1;
        // end::process[]
        // end::step1
    }

    /** Returns the offset at which another instance would have to continue. It is called only after {@link #process}. */
    public long offsetToCommit() {
        // lesson::step1[todo="return the offset at which to continue"]
        return nextOffset;
        // end::step1
    }
}
