package ministreams;

import static minibroker.runtime.TodoError.todo;

import java.util.Map;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RebalanceInProgressException;

/** Stores the results first, and commits the offsets after that. A crash in between repeats records, but loses none. */
public final class AtLeastOnce implements Delivery {
    private final Producer<String, String> producer;
    private final Consumer<String, String> consumer;
    private volatile Exception failure;         // of a record that was not stored; the producer's thread sets it

    public AtLeastOnce(Producer<String, String> producer, Consumer<String, String> consumer) {
        this.producer = producer;
        this.consumer = consumer;
    }

    @Override
    public void send(ProducerRecord<String, String> record) {
        throw todo("Lab 24, step 3: send the record, and remember if it fails");
    }

    /** Commits the offsets when all records are stored. If one has failed, it throws a KafkaException instead. */
    @Override
    public void commit(Map<TopicPartition, OffsetAndMetadata> offsets) {
        throw todo("Lab 24, step 3: commit the offsets, but only when all records are stored");
    }
}
