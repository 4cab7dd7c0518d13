package shipping.spring;

import java.util.Map;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.springframework.kafka.support.serializer.DelegatingByTypeSerializer;
import org.springframework.kafka.support.serializer.JacksonJsonSerializer;

/** Writes a dead letter's value: the original bytes if they couldn't be read, and otherwise the object as JSON. */
// tag::serializer[]
public class BytesOrJson extends DelegatingByTypeSerializer {
    public BytesOrJson() {
        super(Map.of(byte[].class, new ByteArraySerializer(), Reading.class, new JacksonJsonSerializer<>()));
    }
}
// end::serializer[]
