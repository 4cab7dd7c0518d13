package shipping.cassandra;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@DisplayName("A table")
class TableTest {
    @Test
    @DisplayName("creates only what is missing, so its login needs no permission to create the rest")
    void createsWhatIsMissing() {
        assertThat(schemaChangesWith()).containsExactly("CREATE KEYSPACE", "CREATE TABLE");
        assertThat(schemaChangesWith("shipping", "by_arrival")).containsExactly("CREATE TABLE");
        assertThat(schemaChangesWith("shipping", "by_record")).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    @DisplayName("lets the driver resend a write, and leaves no value for the server to compute")
    void writesAreIdempotent(Table.Key key) throws IOException {
        var cassandra = new FakeCassandra();
        var records = Map.of(new TopicPartition(Sink.TOPIC, 0), List.of(new ConsumerRecord<>(Sink.TOPIC, 0, 0, "c7", "-18")));

        new Table(cassandra.session(), "shipping", key).write(new ConsumerRecords<>(records, Map.of()));

        var write = cassandra.writes.get(0);
        assertThat(write.isIdempotent()).isTrue();
        assertThat(write.getPreparedStatement().getQuery()).matches("INSERT .* VALUES \\([?, ]+\\)");
    }

    private static List<String> schemaChangesWith(String... existing) {
        var cassandra = new FakeCassandra(existing);
        new Table(cassandra.session(), "shipping", Table.Key.BY_RECORD);
        return cassandra.schemaChanges.stream().map(statement -> statement.split(" IF NOT EXISTS ")[0]).toList();
    }
}
