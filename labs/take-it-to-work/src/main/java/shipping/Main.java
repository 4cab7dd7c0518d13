package shipping;

import static org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse.SHUTDOWN_CLIENT;

import java.io.IOException;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.streams.KafkaStreams;

/** Starts one of the programs. Those that do not end by themselves stop cleanly at Ctrl-C or SIGTERM. */
public final class Main {
    private static final String USAGE = """
        Usage: java -jar target/shipping.jar [HOST:PORT] COMMAND
          topics [PARTITIONS]       creates the topics that are missing, by default with two partitions
          send CONTAINER CELSIUS    sends a reading, in whole degrees
          save CONTAINER CELSIUS    saves a reading in the database target/ship, and sends all that are in its outbox
          monitor                   prints the readings, until Ctrl-C
          alarms                    writes alarms with Kafka Streams, until Ctrl-C
          serve                     counts the readings with Kafka Streams, and answers queries over HTTP, until Ctrl-C
          witness CONTAINERS        sends readings, and checks the results of "serve", until Ctrl-C
        Without HOST:PORT, the address is in KAFKA_BOOTSTRAP_SERVERS.
        All commands read further settings from variables, such as KAFKA_SECURITY_PROTOCOL.""";
    private static final List<String> COMMANDS = List.of("topics", "send", "save", "monitor", "alarms", "serve", "witness");
    private static final List<String> STREAMS_COMMANDS = List.of("alarms", "serve");
    private static final Environment ENVIRONMENT = new Environment(System.getenv());

    private Main() {}

    public static void main(String[] arguments) throws Exception {
        Locale.setDefault(Locale.Category.FORMAT, Locale.ROOT);    // Kafka Streams writes numbers into names, which must be ASCII
        try {
            run(new ArrayList<>(List.of(arguments)));
        } catch (KafkaException | ExecutionException | IOException e) {      // a setting, a right or a broker is missing
            Stream.<Throwable>iterate(e, Objects::nonNull, Throwable::getCause)
                .filter(reason -> !(reason instanceof ExecutionException))   // which only repeats its cause
                .forEach(reason -> System.err.println(reason.getMessage()));
            System.exit(e instanceof ExecutionException ? 1 : 2);
        }
    }

    private static void run(List<String> words) throws Exception {
        if (!words.isEmpty() && COMMANDS.contains(words.get(0))) {
            words.add(0, ENVIRONMENT.required("KAFKA_BOOTSTRAP_SERVERS", "the HOST:PORT of a broker"));
        }
        if (words.size() < 2) {
            exitWithUsage();
        }
        // Only a warning, because other programs have such variables, too: KAFKA_HOME, for example.
        ENVIRONMENT.unknown().forEach(name -> System.err.println("WARN " + name + " is not a setting of Kafka. Is it misspelt?"));
        if (!STREAMS_COMMANDS.contains(words.get(1))) {
            ENVIRONMENT.prefixed().forEach(name -> System.err.println("WARN " + name + " is ignored, because only Kafka Streams"
                + " understands a client's prefix. Leave it out: KAFKA_ACKS instead of KAFKA_PRODUCER_ACKS, for example."));
        }
        run(words.get(0), words.get(1), words.subList(2, words.size()));
    }

    private static void run(String bootstrapServers, String command, List<String> arguments) throws Exception {
        switch (command + " with " + arguments.size()) {
            case "topics with 0" -> topics(bootstrapServers, 2);
            case "topics with 1" -> topics(bootstrapServers, positive(arguments.get(0)));
            case "send with 2" -> {
                warnIfUnreadable(arguments.get(1));
                send(bootstrapServers, arguments.get(0), arguments.get(1));
            }
            case "save with 2" -> save(bootstrapServers, arguments.get(0), arguments.get(1));
            case "monitor with 0" -> monitor(bootstrapServers);
            case "alarms with 0" -> alarms(bootstrapServers);
            case "serve with 0" -> serve(bootstrapServers);
            case "witness with 1" -> witness(bootstrapServers, positive(arguments.get(0)));
            default -> exitWithUsage();
        }
    }

    private static int positive(String number) {
        if (!number.matches("[1-9]\\d{0,7}")) {
            exitWithUsage();
        }
        return Integer.parseInt(number);
    }

    private static void exitWithUsage() {
        System.err.println(USAGE);
        System.exit(2);
    }

    private static void topics(String bootstrapServers, int partitions) throws ExecutionException, InterruptedException {
        var topics = Stream.of(Settings.READINGS, Settings.DEAD_LETTERS, Settings.ALARMS, Settings.COUNTS)
            .map(name -> new NewTopic(name, Optional.of(partitions), Optional.empty())).toList();
        try (var admin = Admin.create(ENVIRONMENT.over(Map.of("bootstrap.servers", bootstrapServers)))) {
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

    /** Does not refuse the text, because sending it is how you try out the dead letters. */
    private static void warnIfUnreadable(String celsius) {
        try {
            Integer.parseInt(celsius);
        } catch (NumberFormatException e) {
            System.err.println("WARN \"" + celsius + "\" is not a whole number, so the monitor will reject it");
        }
    }

    // tag::send[]
    private static void send(String bootstrapServers, String container, String celsius) throws Exception {
        try (var producer = new KafkaProducer<String, String>(ENVIRONMENT.over(Settings.producer(bootstrapServers)))) {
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
                var producer = new KafkaProducer<String, String>(ENVIRONMENT.over(Settings.producer(bootstrapServers)))) {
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
        try (var deadLetters = new DeadLetters(ENVIRONMENT.over(Settings.producer(bootstrapServers)))) {
            var settings = ENVIRONMENT.over(Settings.consumer(bootstrapServers, "monitors"));
            var monitor = new Monitor(settings, deadLetters, Duration.ofSeconds(1),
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
        var streams = new KafkaStreams(Alarms.topology(), ENVIRONMENT.over(Settings.streams(bootstrapServers)));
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

    private static void serve(String bootstrapServers) throws Exception {
        var service = new Service(bootstrapServers, ENVIRONMENT);
        Runtime.getRuntime().addShutdownHook(new Thread(service::close));
        service.start();
        service.awaitFailure().printStackTrace();
        System.exit(1);
    }

    private static void witness(String bootstrapServers, int containers) throws Exception {
        var stopped = new AtomicBoolean();
        var isRight = new CompletableFuture<Boolean>();
        try (var witness = new Witness(Settings.witness(bootstrapServers, ENVIRONMENT), containers)) {
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                stopped.set(true);
                Runtime.getRuntime().halt(isRight.join() ? 0 : 1);     // in a hook, only halt can set the exit code
            }));
            isRight.complete(witness.run(stopped::get));
        } finally {
            isRight.complete(false);
        }
    }
}
