package shipping;

import static org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse.SHUTDOWN_CLIENT;

import java.sql.DriverManager;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.streams.KafkaStreams;

/** Starts one of the programs. Those that do not end by themselves stop cleanly at Ctrl-C or SIGTERM. */
public final class Main {
    private static final String USAGE = """
        Usage: java -jar target/shipping.jar HOST:PORT COMMAND
          topics                    creates the topics
          send CONTAINER CELSIUS    sends a reading
          save CONTAINER CELSIUS    saves a reading in the database target/ship, and sends all that are in its outbox
          monitor                   prints the readings, until Ctrl-C
          alarms                    writes alarms with Kafka Streams, until Ctrl-C""";

    private Main() {}

    public static void main(String[] arguments) throws Exception {
        var command = arguments.length < 2 ? "" : arguments[1];
        if (arguments.length != (List.of("send", "save").contains(command) ? 4 : 2)) {
            exitWithUsage();
        }
        switch (command) {
            case "topics" -> topics(arguments[0]);
            case "send" -> send(arguments[0], arguments[2], arguments[3]);
            case "save" -> save(arguments[0], arguments[2], arguments[3]);
            case "monitor" -> monitor(arguments[0]);
            case "alarms" -> alarms(arguments[0]);
            default -> exitWithUsage();
        }
    }

    private static void exitWithUsage() {
        System.err.println(USAGE);
        System.exit(2);
    }

    private static void topics(String bootstrapServers) throws ExecutionException, InterruptedException {
        var topics = Stream.of(Settings.READINGS, Settings.DEAD_LETTERS, Settings.ALARMS)
            .map(name -> new NewTopic(name, Optional.of(2), Optional.empty())).toList();
        try (var admin = Admin.create(Map.of("bootstrap.servers", bootstrapServers))) {
            for (var created : admin.createTopics(topics).values().values()) {
                try {
                    created.get();
                } catch (ExecutionException e) {
                    if (!(e.getCause() instanceof TopicExistsException)) {
                        throw e;
                    }
                }
            }
        }
    }

    // tag::send[]
    private static void send(String bootstrapServers, String container, String celsius) throws Exception {
        try (var producer = new KafkaProducer<String, String>(Settings.producer(bootstrapServers))) {
            var stored = producer.send(new ProducerRecord<>(Settings.READINGS, container, celsius)).get();
            System.out.println("stored at " + stored);
        }
    }
    // end::send[]

    private static void save(String bootstrapServers, String container, String celsius) throws Exception {
        if (!celsius.matches("-?\\d{1,3}")) {
            exitWithUsage();
        }
        try (var database = DriverManager.getConnection("jdbc:h2:./target/ship");
                var producer = new KafkaProducer<String, String>(Settings.producer(bootstrapServers))) {
            var outbox = new Outbox(database);
            outbox.save(container, Integer.parseInt(celsius));
            System.out.println("saved; in the outbox: " + outbox.waiting());
            outbox.relay(producer);
            System.out.println("sent; in the outbox: " + outbox.waiting());
        }
    }

    // tag::monitor[]
    private static void monitor(String bootstrapServers) throws Exception {
        var ended = new CompletableFuture<Void>();
        try (var deadLetters = new DeadLetters(Settings.producer(bootstrapServers))) {
            var monitor = new Monitor(Settings.consumer(bootstrapServers, "monitors"), deadLetters, Duration.ofSeconds(1),
                (container, celsius) -> System.out.println(container + " has " + celsius + " degrees"));
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                monitor.stop();
                ended.join();                            // the JVM ends when its hooks have ended
            }));
            monitor.run();
        } finally {
            ended.complete(null);
        }
    }
    // end::monitor[]

    // tag::alarms[]
    private static void alarms(String bootstrapServers) throws Exception {
        var failure = new CompletableFuture<Throwable>();
        var streams = new KafkaStreams(Alarms.topology(), Settings.streams(bootstrapServers));
        streams.setUncaughtExceptionHandler(e -> {
            failure.complete(e);
            return SHUTDOWN_CLIENT;
        });
        Runtime.getRuntime().addShutdownHook(new Thread(() -> streams.close(Duration.ofSeconds(20))));
        streams.start();
        failure.get().printStackTrace();                 // waits for ever, unless a thread of Kafka Streams fails
        System.exit(1);                                  // so that whatever has started this program notices it
    }
    // end::alarms[]
}
