package ministreams;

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
        // lesson::step3[todo="send the record, and remember if it fails"]
        producer.send(record, (stored, exception) -> {
            if (exception != null) {
                failure = exception;
            }
        });
        // end::step3
    }

    /** Commits the offsets when all records are stored. If one has failed, it throws a KafkaException instead. */
    @Override
    public void commit(Map<TopicPartition, OffsetAndMetadata> offsets) {
        // lesson::step3[todo="commit the offsets, but only when all records are stored"]
        // tag::commit[]
        producer.flush();
        if (failure != null) {
            throw new KafkaException("a result was not stored, so its input is not committed", failure);
        }
        try {
            consumer.commitSync(offsets);
        } catch (CommitFailedException | RebalanceInProgressException e) {
            // The next owner of the partitions processes these records again.
        }
        // end::commit[]
        // end::step3
    }
}
