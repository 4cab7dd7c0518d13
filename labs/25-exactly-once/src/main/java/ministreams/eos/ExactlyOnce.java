package ministreams.eos;

import static minibroker.runtime.TodoError.todo;

import java.util.Map;
import ministreams.Delivery;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * Writes the results of one turn and the offsets of its input in one transaction. Exceptions of the producer are passed on to
 * the caller, who then closes the producer and does not use this object again.
 */
public final class ExactlyOnce implements Delivery {
    /**
     * Prepares the producer for transactions. This also ends a transaction that an earlier process with the same
     * {@code transactional.id} has left open.
     *
     * @param producer a new producer with a {@code transactional.id}
     * @param consumer the member of the group that reads the input
     */
    public ExactlyOnce(Producer<String, String> producer, Consumer<String, String> consumer) {
        throw todo("Lab 25, step 1: prepare the producer for transactions");
    }

    /** Sends a record in the transaction of this turn. */
    @Override
    public void send(ProducerRecord<String, String> record) {
        throw todo("Lab 25, step 1: send the record in a transaction");
    }

    /** Commits these offsets together with the records that were sent since the last commit, even if there are none. */
    @Override
    public void commit(Map<TopicPartition, OffsetAndMetadata> offsets) {
        throw todo("Lab 25, step 1: commit the records and the offsets together");
    }
}
