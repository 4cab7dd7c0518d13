package shipping;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.RecordDeserializationException;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Puts records aside that a monitor gives up, with headers that tell a person where they were and why they failed. */
final class DeadLetters implements AutoCloseable {
    private final Producer<byte[], byte[]> producer;

    DeadLetters(Properties settings) {
        producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
    }

    /** Stores a reading for which the work has failed. */
    void add(ConsumerRecord<String, Integer> record, Exception cause) throws ExecutionException, InterruptedException {
        var origin = record.topic() + "-" + record.partition() + "@" + record.offset();
        send(bytes(record.key()), bytes(record.value()), record.headers(), origin, cause);
    }

    /** Stores the bytes of a record that cannot be read. */
    void add(RecordDeserializationException e) throws ExecutionException, InterruptedException {
        send(copy(e.keyBuffer()), copy(e.valueBuffer()), e.headers(), e.topicPartition() + "@" + e.offset(), e.getCause());
    }

    // tag::send[]
    private void send(byte[] key, byte[] value, Headers headers, String origin, Throwable cause)
            throws ExecutionException, InterruptedException {
        var letter = new ProducerRecord<>(Settings.DEAD_LETTERS, null, key, value, headers);
        letter.headers().add("origin", bytes(origin)).add("error", bytes(cause));
        producer.send(letter).get();                     // the caller commits next, so the letter must be stored now
    }
    // end::send[]

    private static byte[] bytes(Object text) {
        return text == null ? null : text.toString().getBytes(UTF_8);
    }

    private static byte[] copy(ByteBuffer buffer) {
        if (buffer == null) {
            return null;
        }
        var bytes = new byte[buffer.remaining()];
        buffer.duplicate().get(bytes);
        return bytes;
    }

    @Override
    public void close() {
        producer.close();
    }
}
