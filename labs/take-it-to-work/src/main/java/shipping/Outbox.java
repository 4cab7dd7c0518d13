package shipping;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Saves readings in a database, and sends each saved one at least once. Not thread-safe; run one relay at a time. */
final class Outbox {
    private record Row(long id, String container, int celsius) {}

    private final Connection database;

    Outbox(Connection database) throws SQLException {
        this.database = database;
        database.setAutoCommit(false);
        update("create table if not exists readings (container varchar(40) not null, celsius int not null)");
        update("create table if not exists outbox (id bigint generated always as identity primary key, "
            + "container varchar(40) not null, celsius int not null)");
        database.commit();
    }

    // tag::outbox[]
    /** Needs no broker. */
    void save(String container, int celsius) throws SQLException {
        try {
            update("insert into readings (container, celsius) values (?, ?)", container, celsius);
            update("insert into outbox (container, celsius) values (?, ?)", container, celsius);
            database.commit();
        } catch (SQLException e) {
            database.rollback();
            throw e;
        }
    }

    /** Sends the rows of the outbox, the oldest one first. If it throws, call it again later. */
    void relay(Producer<String, String> producer) throws SQLException, ExecutionException, InterruptedException {
        for (var row : rows()) {
            var record = new ProducerRecord<>(Settings.READINGS, row.container(), String.valueOf(row.celsius()));
            record.headers().add("id", String.valueOf(row.id()).getBytes(UTF_8));
            producer.send(record).get();
            update("delete from outbox where id = ?", row.id());
            database.commit();
        }
    }
    // end::outbox[]

    /** Returns how many readings are not acknowledged yet. Raise an alarm if this number keeps growing. */
    int waiting() throws SQLException {
        return rows().size();
    }

    private List<Row> rows() throws SQLException {
        var rows = new ArrayList<Row>();
        try (var statement = database.prepareStatement("select id, container, celsius from outbox order by id");
                var found = statement.executeQuery()) {
            while (found.next()) {
                rows.add(new Row(found.getLong(1), found.getString(2), found.getInt(3)));
            }
        }
        database.commit();
        return rows;
    }

    private void update(String sql, Object... values) throws SQLException {
        try (var statement = database.prepareStatement(sql)) {
            for (int i = 0; i < values.length; i++) {
                statement.setObject(i + 1, values[i]);
            }
            statement.executeUpdate();
        }
    }
}
