package workbook.clients;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;
import org.h2.jdbcx.JdbcDataSource;

/**
 * A connection to an SQL database with totals and offsets. The first statement begins a transaction, and {@link #commit} or
 * {@link #rollback} ends it. If the program ends before that, the database undoes the transaction.
 */
public final class Database implements AutoCloseable {
    private static final String TABLES = """
        CREATE TABLE IF NOT EXISTS totals (container VARCHAR PRIMARY KEY, readings BIGINT);
        CREATE TABLE IF NOT EXISTS offsets (topic VARCHAR, part INT, next_offset BIGINT, PRIMARY KEY (topic, part))""";
    private static final String OFFSET = "SELECT next_offset FROM offsets WHERE topic = ? AND part = ?";

    private final Connection connection;

    Database(Connection connection) {
        this.connection = connection;
    }

    /** Opens or creates a database of H2: {@code jdbc:h2:mem:NAME} in memory, or {@code jdbc:h2:./NAME} in a file. */
    public static Database open(String url) throws SQLException {
        return new Database(connect(url));
    }

    static Connection connect(String url) throws SQLException {
        var source = new JdbcDataSource();
        source.setURL(url);
        var connection = source.getConnection();
        try (var statement = connection.createStatement()) {
            statement.execute(TABLES);
        }
        connection.setAutoCommit(false);
        return connection;
    }

    /** Adds 1 to the total of the reading's container. */
    public void count(Reading reading) throws SQLException {
        if (update("UPDATE totals SET readings = readings + 1 WHERE container = ?", reading.container()) == 0) {
            update("INSERT INTO totals VALUES (?, 1)", reading.container());
        }
    }

    /** Returns the number of readings of each container. */
    public Map<String, Long> totals() throws SQLException {
        var totals = new TreeMap<String, Long>();
        try (var statement = prepare("SELECT container, readings FROM totals"); var rows = statement.executeQuery()) {
            while (rows.next()) {
                totals.put(rows.getString(1), rows.getLong(2));
            }
        }
        return totals;
    }

    /** Returns the offset from which on a partition is not counted yet; 0 if none is stored. */
    public long readOffset(TopicPartition partition) throws SQLException {
        return select(OFFSET, partition).orElse(0);
    }

    /** Returns the same as {@link #readOffset}. Until this transaction ends, no other one can lock or write this offset. */
    public long lockOffset(TopicPartition partition) throws SQLException {
        var stored = select(OFFSET + " FOR UPDATE", partition);
        if (stored.isEmpty()) {
            // A missing row cannot be locked. If two transactions insert it, the primary key makes one of them fail.
            update("INSERT INTO offsets VALUES (?, ?, 0)", partition.topic(), partition.partition());
        }
        return stored.orElse(0);
    }

    /** Stores the offset from which on a partition is not counted yet. */
    public void writeOffset(TopicPartition partition, long nextOffset) throws SQLException {
        update("MERGE INTO offsets VALUES (?, ?, ?)", partition.topic(), partition.partition(), nextOffset);
    }

    /** Ends the transaction, and keeps all of its changes. */
    public void commit() throws SQLException {
        connection.commit();
    }

    /** Ends the transaction, and undoes all of its changes. */
    public void rollback() throws SQLException {
        connection.rollback();
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }

    private OptionalLong select(String sql, TopicPartition partition) throws SQLException {
        try (var statement = prepare(sql, partition.topic(), partition.partition()); var rows = statement.executeQuery()) {
            return rows.next() ? OptionalLong.of(rows.getLong(1)) : OptionalLong.empty();
        }
    }

    private int update(String sql, Object... values) throws SQLException {
        try (var statement = prepare(sql, values)) {
            return statement.executeUpdate();
        }
    }

    private PreparedStatement prepare(String sql, Object... values) throws SQLException {
        var statement = connection.prepareStatement(sql);
        for (int i = 0; i < values.length; i++) {
            statement.setObject(i + 1, values[i]);
        }
        return statement;
    }
}
