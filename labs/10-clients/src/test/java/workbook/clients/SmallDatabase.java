package workbook.clients;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/** A real SQL database, with connections on which something happens before a chosen statement. */
final class SmallDatabase implements AutoCloseable {
    private static final AtomicInteger NUMBER = new AtomicInteger();

    /** What happens before a statement. It gets the connection on which the statement would run. */
    interface Event {
        void happen(Connection connection) throws SQLException;
    }

    private final String url;
    private final List<Connection> connections = new ArrayList<>();
    private String interrupted;

    /** Creates an empty one in memory. Statements do not wait for locks, because a check has only one thread. */
    SmallDatabase() throws SQLException {
        this("jdbc:h2:mem:totals-" + NUMBER.incrementAndGet() + ";LOCK_TIMEOUT=1;DB_CLOSE_ON_EXIT=FALSE");
        connection();                                      // it exists as long as one connection is open
    }

    SmallDatabase(String url) {
        this.url = url;
    }

    /** The program ends, and the database sees that its connection is closed. */
    static void crash(Connection connection) throws SQLException {
        connection.close();
        throw new Crash();
    }

    Database connect() throws SQLException {
        return new Database(connection());
    }

    /** Returns a connection with an event before the statement with this number. The first is 1, and commits count, too. */
    Database connect(int statement, Event event) throws SQLException {
        var connection = connection();
        var statements = new AtomicInteger();
        InvocationHandler handler = (proxy, method, arguments) -> {
            if (connection.isClosed()) {
                throw new Crash();                         // in a finally block of the program that has crashed
            }
            if (List.of("prepareStatement", "commit").contains(method.getName()) && statements.incrementAndGet() == statement) {
                interrupted = "statement %d (%s)".formatted(statement, arguments == null ? "COMMIT" : arguments[0]);
                event.happen(connection);
            }
            try {
                return method.invoke(connection, arguments);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        };
        return new Database((Connection) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Connection.class},
            handler));
    }

    /** Returns the statement before which the event has happened; null if there were fewer statements. */
    String interrupted() {
        return interrupted;
    }

    /** Returns the totals that are committed. */
    Map<String, Long> totals() throws SQLException {
        return connect().totals();
    }

    /** Returns the offsets of the three partitions that are committed. */
    List<Long> offsets() throws SQLException {
        var database = connect();
        var offsets = new ArrayList<Long>();
        for (var partition : SmallTopic.PARTITIONS) {
            offsets.add(database.readOffset(partition));
        }
        return offsets;
    }

    private Connection connection() throws SQLException {
        var connection = Database.connect(url);
        connections.add(connection);
        return connection;
    }

    @Override
    public void close() throws SQLException {
        for (var connection : connections) {
            connection.close();
        }
    }
}
