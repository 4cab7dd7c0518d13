package shipping.cassandra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.datastax.oss.driver.api.core.CqlSession;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import minibroker.testing.TestCluster;
import minibroker.testing.WithCluster;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Needs a server, so it runs only by name: {@code mvn test -Dtest=CassandraCheck "-Dcassandra=HOST:PORT"}. Each test creates a
 * keyspace with a random name, and drops it.
 */
@WithCluster(topics = Sink.TOPIC)
@Timeout(300)
@DisplayName("In a real Cassandra")
class CassandraCheck {
    private static final int READINGS = 1000;

    private final String keyspace = "check_" + UUID.randomUUID().toString().replace("-", "");
    private CqlSession session;

    @BeforeEach
    void connect() throws IOException {
        assertThat(System.getProperty("cassandra")).as("the option -Dcassandra=HOST:PORT").isNotBlank();
        session = Main.connect(System.getProperty("cassandra"));
    }

    @AfterEach
    void dropKeyspace() {
        if (session != null) {
            session.execute("DROP KEYSPACE IF EXISTS " + keyspace);
            session.close();
        }
    }

    @Test
    @DisplayName("a crash before the commit leaves extra rows by arrival, but one row per reading by record")
    void crash(TestCluster cluster) throws IOException {
        var sent = new ArrayList<String>();
        var sameMillisecond = System.currentTimeMillis();
        try (var producer = new KafkaProducer<String, String>(cluster.producerSettings())) {
            for (var i = 0; i < READINGS; i++) {
                producer.send(new ProducerRecord<>(Sink.TOPIC, null, sameMillisecond, "c7", String.valueOf(i)));
                sent.add("c7 " + i);
            }
        }

        assertThat(rowsAfterCrash(cluster, Table.Key.BY_ARRIVAL)).containsAll(sent).hasSizeGreaterThan(READINGS);
        assertThat(rowsAfterCrash(cluster, Table.Key.BY_RECORD)).isEqualTo(sent);
    }

    @Test
    @DisplayName("quotes stay text, and a record without a key or a value gets its row")
    void oddRecords() throws IOException {
        var table = new Table(session, keyspace, Table.Key.BY_RECORD);
        table.write(record(0, "o'clock", "'); --"));
        table.write(record(1, null, "-18"));
        table.write(record(2, "", null));

        assertThat(rows(Table.Key.BY_RECORD)).containsExactlyInAnyOrder("o'clock '); --", "(none) -18", "(none) null");
    }

    @Test
    @DisplayName("a write that fails names its record")
    void rejectedWrite() {
        var table = new Table(session, keyspace, Table.Key.BY_RECORD);

        assertThatIOException().isThrownBy(() -> table.write(record(7, "c".repeat(70_000), "-18")))
            .withMessageStartingWith("Cassandra didn't confirm readings-0@7");
    }

    private List<String> rowsAfterCrash(TestCluster cluster, Table.Key key) throws IOException {
        var table = new Table(session, keyspace, key);
        assertThatIOException().isThrownBy(() -> new Sink(cluster.bootstrapServers(), key.tableName()).run(records -> {
            table.write(records);
            throw new IOException("crash");
        })).withMessage("crash");
        var written = new AtomicInteger();
        var restarted = new Sink(cluster.bootstrapServers(), key.tableName());
        restarted.run(records -> {
            table.write(records);
            if (written.addAndGet(records.count()) >= READINGS) {
                restarted.stop();
            }
        });
        return rows(key);
    }

    private List<String> rows(Table.Key key) {
        return session.execute("SELECT container, reading FROM " + keyspace + "." + key.tableName())
            .map(row -> row.getString("container") + " " + row.getString("reading")).all();
    }

    private static ConsumerRecords<String, String> record(long offset, String key, String value) {
        var record = new ConsumerRecord<>(Sink.TOPIC, 0, offset, key, value);
        return new ConsumerRecords<>(Map.of(new TopicPartition(Sink.TOPIC, 0), List.of(record)), Map.of());
    }
}
