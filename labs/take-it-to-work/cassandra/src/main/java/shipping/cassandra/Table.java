package shipping.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.uuid.Uuids;
import java.io.IOException;
import java.time.Instant;
import java.util.Locale;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;

/** A Cassandra table of readings. A value is stored as text, so even one that isn't a temperature gets its row. */
final class Table implements Sink.Store {
    /** The container of a record without a key, because Cassandra rejects an empty partition key. */
    static final String NO_CONTAINER = "(none)";

    /** The two tables differ only in their primary key. */
    enum Key {
        // tag::keys[]
        BY_ARRIVAL("PRIMARY KEY (container, arrived)"),                                  // wrong: new with each delivery
        BY_RECORD("PRIMARY KEY (container, sent, kafka_partition, kafka_offset)");       // the same with each delivery
        // end::keys[]

        private final String definition;

        Key(String definition) {
            this.definition = definition;
        }

        String tableName() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private final CqlSession session;
    private final PreparedStatement insert;

    /**
     * Creates the table and its keyspace if they are missing. A new keyspace has one replica, which suits only a single server.
     *
     * @param keyspace becomes part of the statements, so it must not come from a record
     */
    Table(CqlSession session, String keyspace, Key key) {
        this.session = session;
        var name = keyspace + "." + key.tableName();
        // Look first, because Cassandra requires the permission to create even when IF NOT EXISTS has nothing to do.
        var existing = session.getMetadata().getKeyspace(keyspace);
        if (existing.isEmpty()) {
            session.execute("CREATE KEYSPACE IF NOT EXISTS " + keyspace
                + " WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}");
        }
        if (existing.flatMap(found -> found.getTable(key.tableName())).isEmpty()) {
            session.execute("CREATE TABLE IF NOT EXISTS " + name + " (container text, sent timestamp, kafka_partition int,"
                + " kafka_offset bigint, reading text, arrived timeuuid, " + key.definition + ")");
        }
        // tag::insert[]
        insert = session.prepare("INSERT INTO " + name
            + " (container, sent, kafka_partition, kafka_offset, reading, arrived) VALUES (?, ?, ?, ?, ?, ?)");
        // end::insert[]
    }

    @Override
    public void write(ConsumerRecords<String, String> records) throws IOException {
        for (var record : records) {
            try {
                insert(record);
            } catch (DriverException e) {
                throw new IOException("Cassandra didn't confirm " + record.topic() + "-" + record.partition() + "@"
                    + record.offset() + ": " + e.getMessage(), e);
            }
        }
    }

    private void insert(ConsumerRecord<String, String> record) {
        var container = record.key() == null || record.key().isEmpty() ? NO_CONTAINER : record.key();
        // tag::bind[]
        var sent = Instant.ofEpochMilli(record.timestamp());
        var arrived = Uuids.timeBased();                 // not Cassandra's now(), which would change if the driver resends
        var row = insert.bind(container, sent, record.partition(), record.offset(), record.value(), arrived);
        session.execute(row.setIdempotent(true));        // all values are fixed, so the driver may resend this row
        // end::bind[]
    }
}
