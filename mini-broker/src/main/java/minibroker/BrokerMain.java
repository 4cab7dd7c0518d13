package minibroker;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.security.Security;
import java.text.SimpleDateFormat;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import minibroker.runtime.HeapReserve;
import org.apache.kafka.common.config.ConfigException;

/**
 * {@code java -jar mini-broker.jar server.properties}: runs one broker in this process until SIGTERM. In a container, {@code
 * --environment} before the file lets variables such as {@code KAFKA_NODE_ID} override it. {@code --jvm-options}
 * prints the options of the JVM for a server, and starts nothing. {@code --resend} runs {@link Resend}.
 *
 * <p>Standard output gets a single line, {@code ready: HOST:PORT}, when the broker can answer clients. Everything else goes
 * to standard error. The exit code is 0 after a clean stop, 1 if the broker could not start, had to stop or could not stop
 * cleanly, and 2 for wrong arguments.
 *
 * <p>Windows has no SIGTERM. With {@code -Dminibroker.stop.on.input=true}, a byte on standard input has the same effect.
 */
public final class BrokerMain {
    private static final String TIME_FORMAT = "yyyy-MM-dd'T'HH:mm:ss.SSSXXX";
    private static final String USAGE = """
            usage: java -jar mini-broker.jar [--environment] server.properties
                   java -jar mini-broker.jar --jvm-options > jvm.options
                   java -jar mini-broker.jar --resend FILE... --bootstrap-server HOST:PORT
            The second line saves options of the JVM with which the broker needs less processor time. To use them:
                   java @jvm.options -jar mini-broker.jar server.properties
            The third line sends the records in files of cut-records again; --resend --help lists its options.""";

    private BrokerMain() {}

    public static void main(String[] args) {
        Locale.setDefault(Locale.ROOT);                              // the same digits in logs and file names for every user
        showTimeInLog();
        if (args.length > 0 && args[0].equals("--resend")) {
            System.getProperties().putIfAbsent("org.slf4j.simpleLogger.log.org.apache.kafka", "error");
            System.exit(Resend.run(List.of(args).subList(1, args.length), System.out, System.err));
        }
        var fromEnvironment = args.length == 2 && args[0].equals("--environment");
        if (args.length != 1 && !fromEnvironment || args[0].equals("--help")) {
            System.err.println(USAGE);
            System.exit(2);
        }
        // a broker that moves to another machine keeps its name but not its address; Java would use the old one for 30 s
        Security.setProperty("networkaddress.cache.ttl", "3");
        Security.setProperty("networkaddress.cache.negative.ttl", "1");
        try {
            if (args[0].equals("--rehearse")) {
                TrainingRun.play();
            } else if (args[0].equals("--jvm-options")) {
                printJvmOptions();
            } else if (fromEnvironment) {
                serve(ContainerConfig.load(System.getenv(), Path.of(args[1])));
            } else {
                serve(BrokerConfig.load(Path.of(args[0])));
            }
        } catch (ConfigException | IOException e) {
            printWithTime("mini-broker cannot start: " + e.getMessage());
            if (fromEnvironment && e instanceof AccessDeniedException) {
                printWithTime("The image runs as user 10001. Mount a named volume, or give your folder to that user with chown.");
            }
            System.exit(1);
        } catch (UncheckedIOException e) {                       // its data folder was deleted, for example
            printWithTime("mini-broker had to stop: " + e.getMessage() + " (" + e.getCause() + ")");
            System.exit(1);
        } catch (Throwable e) {
            printWithTime("mini-broker has failed:");
            e.printStackTrace();
            Runtime.getRuntime().halt(1);                        // no shutdown hooks, because the state may be inconsistent
        }
    }

    /** Call this before the first logger is created. A properties file in the jar would also affect programs that embed it. */
    private static void showTimeInLog() {
        System.getProperties().putIfAbsent("org.slf4j.simpleLogger.showDateTime", "true");
        System.getProperties().putIfAbsent("org.slf4j.simpleLogger.dateTimeFormat", TIME_FORMAT);
    }

    /** For the last words of the process, which no log level may hide. */
    private static void printWithTime(String line) {
        System.err.println(new SimpleDateFormat(TIME_FORMAT).format(new Date()) + " " + line);
    }

    /** The build copies config/jvm.options into the jar. */
    private static void printJvmOptions() throws IOException {
        try (var options = BrokerMain.class.getResourceAsStream("jvm.options")) {
            options.transferTo(System.out);
            System.out.flush();
        }
    }

    private static void serve(BrokerConfig config) throws IOException {
        HeapReserve.turnOn();
        var node = new BrokerRunner(config, false);
        var reported = new CompletableFuture<Void>();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            node.stop();
            reported.join();                                         // the process ends when this thread does
        }, "minibroker-stop"));
        if (Boolean.getBoolean("minibroker.stop.on.input")) {
            stopOnInput();
        }
        if (System.getProperty(ReadinessFile.PROPERTY) != null) {
            var file = new ReadinessFile(Path.of(System.getProperty(ReadinessFile.PROPERTY)));
            node.ready().thenAccept(broker -> broker.watchReadiness(file::write));       // the event loop runs this
        }
        node.ready().thenAccept(broker -> {
            System.out.println("ready: " + broker.address().getHostString() + ":" + broker.address().getPort());
            System.out.flush();
        });
        run(node, reported);
    }

    /** Runs the broker, and reports a stop that fails, for example on a full disk. */
    private static void run(BrokerRunner node, CompletableFuture<Void> reported) throws IOException {
        try {
            node.run();
        } catch (IOException e) {
            if (node.ready().isCompletedExceptionally()) {
                throw e;
            }
            printWithTime("mini-broker could not stop cleanly, so its next start will check the logs: " + e.getMessage());
            Runtime.getRuntime().halt(1);                            // exit would wait for the shutdown hook
        } finally {
            reported.complete(null);
        }
    }

    /** The end of the input has no effect, so the broker can continue when the process that has started it ends. */
    private static void stopOnInput() {
        Thread.ofPlatform().name("minibroker-input").daemon().start(() -> {
            try {
                if (System.in.read() >= 0) {
                    System.exit(0);
                }
            } catch (IOException e) {
                printWithTime("mini-broker cannot read its standard input: " + e.getMessage());
            }
        });
    }
}
