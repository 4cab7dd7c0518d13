package shipping.cassandra;

import com.datastax.oss.driver.api.core.AllNodesFailedException;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.CqlSessionBuilder;
import com.datastax.oss.driver.api.core.DriverException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;

/** Runs the sink until Ctrl-C. The exit code is 1 if Kafka or Cassandra fails, and 2 for wrong arguments. */
public final class Main {
    private static final String USAGE = """
        Usage: java -jar target/sink.jar KAFKA CASSANDRA TABLE [--crash]
          KAFKA, CASSANDRA    their addresses, as HOST:PORT, with commas between several servers
          TABLE               by_record, or by_arrival, which stores a repeated record twice
          --crash             ends the process between its first write and the commit
        If Cassandra needs a login, set the variables CASSANDRA_USERNAME and CASSANDRA_PASSWORD.""";
    private static final String KEYSPACE = "shipping";
    private static final Pattern ADDRESS = Pattern.compile("(.+):(\\d{1,5})");

    private Main() {}

    public static void main(String[] arguments) {
        try {
            var crashes = arguments.length == 4 && arguments[3].equals("--crash");
            if (arguments.length != 3 && !crashes) {
                exit(2, USAGE);
            }
            run(arguments[0], arguments[1], key(arguments[2]), crashes);
        } catch (IllegalArgumentException e) {
            exit(2, e.getMessage(), USAGE);
        } catch (IOException | DriverException e) {
            exit(1, e.getMessage(), "No record was skipped. Fix the cause, and start the sink again.");
        } catch (KafkaException e) {
            exit(1, "Can't use Kafka at " + arguments[0] + ": " + (e.getCause() == null ? e : e.getCause()).getMessage());
        }
    }

    private static void run(String kafka, String cassandra, Table.Key key, boolean crashes) throws IOException {
        var closed = new CompletableFuture<Void>();
        try (var session = connect(cassandra)) {
            var table = new Table(session, KEYSPACE, key);
            var sink = new Sink(kafka, "cassandra-" + key.tableName());
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                sink.stop();
                closed.join();                           // the process ends when this thread does
            }));
            sink.run(records -> {
                table.write(records);
                System.out.println("records written: " + records.count());
                if (crashes) {
                    System.out.println("crashing before the commit");
                    Runtime.getRuntime().halt(1);        // like kill -9: no shutdown hook runs, and nothing is closed
                }
            });
        } finally {
            closed.complete(null);
        }
    }

    /** Connects with the settings in application.conf. */
    static CqlSession connect(String addresses) throws IOException {
        try {
            return builder(System.getenv()).addContactPoints(servers(addresses)).build();
        } catch (AllNodesFailedException e) {
            throw new IOException("Can't connect to Cassandra at " + addresses + ". Has it finished starting, and is the"
                + " login right, if it needs one?" + System.lineSeparator() + e.getMessage(), e);
        }
    }

    /** Returns a builder with the login from the environment variables, if they contain one. */
    static CqlSessionBuilder builder(Map<String, String> variables) {
        var username = variables.getOrDefault("CASSANDRA_USERNAME", "");
        var password = variables.getOrDefault("CASSANDRA_PASSWORD", "");
        if (username.isEmpty() != password.isEmpty()) {
            throw new IllegalArgumentException("Set both CASSANDRA_USERNAME and CASSANDRA_PASSWORD, or neither.");
        }
        return username.isEmpty() ? CqlSession.builder() : CqlSession.builder().withAuthCredentials(username, password);
    }

    /** Parses a comma-separated list. The driver needs one of these servers to be up, and asks it for the others. */
    static List<InetSocketAddress> servers(String addresses) {
        return Stream.of(addresses.split(",", -1)).map(String::strip).map(Main::server).toList();
    }

    private static InetSocketAddress server(String address) {
        var parts = ADDRESS.matcher(address);
        if (!parts.matches()) {
            throw new IllegalArgumentException("Cassandra's address must be HOST:PORT, but is \"" + address + "\".");
        }
        return new InetSocketAddress(parts.group(1), Integer.parseInt(parts.group(2)));
    }

    private static Table.Key key(String tableName) {
        return Stream.of(Table.Key.values()).filter(key -> key.tableName().equals(tableName)).findFirst()
            .orElseThrow(() -> new IllegalArgumentException("There is no table \"" + tableName + "\"."));
    }

    private static void exit(int code, String... lines) {
        Stream.of(lines).forEach(System.err::println);
        System.exit(code);
    }
}
