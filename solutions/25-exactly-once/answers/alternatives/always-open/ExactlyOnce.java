package ministreams.eos;

import java.util.Map;
import ministreams.Delivery;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** Begins the next transaction immediately after each commit. */
public final class ExactlyOnce implements Delivery {
    private final Producer<String, String> producer;
    private final Consumer<String, String> consumer;

    public ExactlyOnce(Producer<String, String> producer, Consumer<String, String> consumer) {
        this.producer = producer;
        this.consumer = consumer;
        producer.initTransactions();
        producer.beginTransaction();
    }

    @Override
    public void send(ProducerRecord<String, String> record) {
        producer.send(record);
    }

    @Override
    public void commit(Map<TopicPartition, OffsetAndMetadata> offsets) {
        producer.sendOffsetsToTransaction(offsets, consumer.groupMetadata());
        producer.commitTransaction();
        producer.beginTransaction();
    }
}
