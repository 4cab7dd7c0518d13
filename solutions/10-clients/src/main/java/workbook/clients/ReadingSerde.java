package workbook.clients;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serializer;

/** Converts a reading to JSON and back. Unknown fields are ignored, but a missing field is an error, and not 0 degrees. */
public final class ReadingSerde implements Serde<Reading> {
    private static final ObjectMapper JSON = new ObjectMapper()
        .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES, DeserializationFeature.ACCEPT_FLOAT_AS_INT)
        .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES, DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES);

    @Override
    public Serializer<Reading> serializer() {
        return (topic, reading) -> {
            try {
                return reading == null ? null : JSON.writeValueAsBytes(reading);
            } catch (IOException e) {
                throw new SerializationException("cannot write " + reading, e);
            }
        };
    }

    @Override
    public Deserializer<Reading> deserializer() {
        return (topic, bytes) -> {
            try {
                return bytes == null ? null : JSON.readValue(bytes, Reading.class);
            } catch (IOException e) {
                throw new SerializationException("this is not a reading: " + e.getMessage(), e);
            }
        };
    }
}
