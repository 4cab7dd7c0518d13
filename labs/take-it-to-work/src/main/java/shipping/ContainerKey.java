package shipping;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Reads the key of a reading, and rejects one that would do harm later. A result inherits the key and the headers of its
 * reading. If they make it too large to send, the whole transaction fails, again at each attempt.
 */
final class ContainerKey implements Deserializer<String> {
    static final Serde<String> SERDE = Serdes.serdeFrom(new StringSerializer(), new ContainerKey());

    /** For the key and the headers together: a tenth of what a producer may send by default. */
    private static final int MAX_BYTES = 100_000;

    @Override
    public String deserialize(String topic, Headers headers, byte[] key) {
        if (length(key) + Stream.of(headers.toArray()).mapToLong(ContainerKey::size).sum() > MAX_BYTES) {
            throw new SerializationException("the key and the headers have more than " + MAX_BYTES + " bytes");
        }
        return deserialize(topic, key);
    }

    /** Unlike this method, {@code StringDeserializer} replaces invalid bytes, so that different keys can become equal. */
    @Override
    public String deserialize(String topic, byte[] key) {
        try {
            return key == null ? null : UTF_8.newDecoder().decode(ByteBuffer.wrap(key)).toString();
        } catch (CharacterCodingException e) {
            throw new SerializationException("the key is not UTF-8", e);
        }
    }

    private static int size(Header header) {
        return 2 + header.key().getBytes(UTF_8).length + length(header.value());       // even an empty one has two lengths
    }

    private static int length(byte[] bytes) {
        return bytes == null ? 0 : bytes.length;
    }
}
