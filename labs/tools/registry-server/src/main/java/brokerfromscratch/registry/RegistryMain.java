package brokerfromscratch.registry;

import brokerfromscratch.brokers.BrokerCleanup;
import brokerfromscratch.brokers.machine.Ports;
import io.javalin.util.JavalinBindException;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.TimeoutException;
import workbook.schemas.Refusal;
import workbook.schemas.Registry;

/** Starts one instance of the registry of lab 40, with its REST interface. */
public final class RegistryMain {
    private RegistryMain() {}

    public static void main(String[] arguments) throws InterruptedException {
        if (arguments.length != 2 || !arguments[1].matches("\\d{1,5}") || Integer.parseInt(arguments[1]) > 65_535) {
            System.err.println("Usage: java -jar registry.jar BROKER_HOST:PORT[,...] HTTP_PORT");
            System.exit(2);
        }
        var port = Integer.parseInt(arguments[1]);
        Ports.whyNotFree(port).ifPresent(why -> fail("Port " + port + " cannot be used (" + why + ")."));
        Map.of("defaultLogLevel", "warn", "log.org.apache.kafka", "off", "log.io.javalin", "off")
            .forEach((name, level) -> System.getProperties().putIfAbsent("org.slf4j.simpleLogger." + name, level));
        var isWithBrokers = Boolean.getBoolean("registry.ends.with.parent");
        if (isWithBrokers) {
            BrokerCleanup.exitWithParent();
        }
        try {
            while (isWithBrokers && !doBrokersAnswer(arguments[0])) {       // the parent ends if they cannot start
                System.err.println("The registry still waits for the brokers at " + arguments[0] + ".");
            }
            var registry = new Registry(arguments[0]);
            registry.all(false);                   // replays the topic before the first request
            var api = new RestApi(registry, port);
            System.out.println("registry: " + api.url() + " (process " + ProcessHandle.current().pid() + ")");
        } catch (Refusal | KafkaException | JavalinBindException e) {
            var cause = e instanceof KafkaException && e.getCause() != null ? e.getCause() : e;
            fail(cause.getMessage());
        }
    }

    private static void fail(String why) {
        System.err.println("The registry cannot start. " + why);
        System.exit(1);
    }

    private static boolean doBrokersAnswer(String bootstrapServers) throws InterruptedException {
        try (var admin = Admin.create(Map.of("bootstrap.servers", bootstrapServers))) {
            admin.describeCluster().nodes().get();
            return true;
        } catch (ExecutionException e) {
            return !(e.getCause() instanceof TimeoutException);             // the registry reports any other answer
        }
    }
}
