package shipping;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.serialization.Deserializer;

/** Reads a temperature that was sent as text, such as {@code -18}. A JSON or Avro deserializer fails in the same way. */
public final class Celsius implements Deserializer<Integer> {
    @Override
    public Integer deserialize(String topic, byte[] bytes) {
        try {
            return bytes == null ? null : Integer.valueOf(new String(bytes, UTF_8));
        } catch (NumberFormatException e) {
            throw new SerializationException("not a temperature", e);
        }
    }
}
