package ministreams;

import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** Writes the results of all tasks of an instance. Its implementation decides what is left after a crash. */
public interface Delivery {
    /** Sends a record for an output topic, a repartition topic or a changelog, without waiting for the broker. */
    void send(ProducerRecord<String, String> record);

    /** Commits offsets of the input. All results of the records before these offsets were passed to {@link #send}. */
    void commit(Map<TopicPartition, OffsetAndMetadata> offsets);
}
