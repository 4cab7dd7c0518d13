package workbook.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.kafka.common.errors.SerializationException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The deserializers")
class DeserializersTest {
    private final ReadingSerde serde = new ReadingSerde();

    private static byte[] json(String text) {
        return text.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
    }

    @Test
    @DisplayName("read what the serializer writes, also with a field that they do not know")
    void readings() {
        var reading = new Reading("Málaga-7", 5_000_000_000L, -18);
        var fields = "'container':'Málaga-7','timeMs':5000000000,'celsius':-18";
        assertThat(serde.serializer().serialize("t", reading)).isEqualTo(json("{" + fields + "}"));
        assertThat(serde.deserializer().deserialize("t", json("{" + fields + ",'door':'open'}"))).isEqualTo(reading);
    }

    @Test
    @DisplayName("reject a missing field, and bytes that are not JSON")
    void badInput() {
        for (var deserializer : List.of(serde.deserializer(), StatusSchemas.version2().deserializer())) {
            for (var text : List.of("{'container':'c7','timeMs':1}", "{'timeMs':1,'celsius':4}", "{'cont", "")) {
                assertThatThrownBy(() -> deserializer.deserialize("t", json(text)), text)
                    .isInstanceOf(SerializationException.class);
            }
        }
    }
}
