package ministreams.eos;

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
    // lesson-member::step1[]
    private final Producer<String, String> producer;
    private final Consumer<String, String> consumer;
    private boolean inTransaction;
    // end::step1

    /**
     * Prepares the producer for transactions. This also ends a transaction that an earlier process with the same
     * {@code transactional.id} has left open.
     *
     * @param producer a new producer with a {@code transactional.id}
     * @param consumer the member of the group that reads the input
     */
    public ExactlyOnce(Producer<String, String> producer, Consumer<String, String> consumer) {
        // lesson::step1[todo="prepare the producer for transactions"]
        this.producer = producer;
        this.consumer = consumer;
        producer.initTransactions();
        // end::step1
    }

    /** Sends a record in the transaction of this turn. */
    @Override
    public void send(ProducerRecord<String, String> record) {
        // lesson::step1[todo="send the record in a transaction"]
        beginIfNeeded();
        producer.send(record);
        // end::step1
    }

    /** Commits these offsets together with the records that were sent since the last commit, even if there are none. */
    @Override
    public void commit(Map<TopicPartition, OffsetAndMetadata> offsets) {
        // lesson::step1[todo="commit the records and the offsets together"]
        // tag::commit[]
        beginIfNeeded();
        producer.sendOffsetsToTransaction(offsets, consumer.groupMetadata());
        producer.commitTransaction();
        inTransaction = false;
        // end::commit[]
        // end::step1
    }

    // lesson-member::step1[]
    private void beginIfNeeded() {
        if (!inTransaction) {
            producer.beginTransaction();
            inTransaction = true;
        }
    }
    // end::step1
}
