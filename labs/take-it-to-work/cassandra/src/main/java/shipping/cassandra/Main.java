package shipping.cassandra;

import com.datastax.oss.driver.api.core.AllNodesFailedException;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;

/** Runs the sink until Ctrl-C. The exit code is 1 if Kafka or Cassandra fails, and 2 for wrong arguments. */
public final class Main {
    private static final String USAGE = """
        Usage: java -jar target/sink.jar KAFKA CASSANDRA TABLE [--crash]
          KAFKA, CASSANDRA    their addresses, as HOST:PORT
          TABLE               by_record, or by_arrival, which stores a repeated record twice
          --crash             ends the process between its first write and the commit""";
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
    static CqlSession connect(String address) throws IOException {
        var parts = ADDRESS.matcher(address);
        if (!parts.matches()) {
            throw new IllegalArgumentException("Cassandra's address must be HOST:PORT, but is \"" + address + "\".");
        }
        var server = new InetSocketAddress(parts.group(1), Integer.parseInt(parts.group(2)));
        try {
            return CqlSession.builder().addContactPoint(server).build();
        } catch (AllNodesFailedException e) {
            throw new IOException("Can't connect to Cassandra at " + address + ". Is it running, and has it finished starting?"
                + System.lineSeparator() + e.getMessage(), e);
        }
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
