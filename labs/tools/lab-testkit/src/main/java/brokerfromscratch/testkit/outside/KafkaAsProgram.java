package brokerfromscratch.testkit.outside;

import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;

/**
 * Starts Apache Kafka like a learner's program, with nothing but a file of settings, so that the checks can be run on it. It
 * stays one process, because only that can be paused. Kafka's jars must be on the class path.
 */
public final class KafkaAsProgram {
    private static final String CLUSTER_ID = "AAAAAAAAAAAAAAAAAAAAAQ";

    private KafkaAsProgram() {
    }

    public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
        var file = Path.of(arguments[0] + ".kafka");
        if (!Files.exists(file)) {
            write(Path.of(arguments[0]), file);
        }
        Class.forName("kafka.tools.StorageTool").getMethod("execute", String[].class, PrintStream.class).invoke(null,
            new String[] {"format", "--ignore-formatted", "-t", CLUSTER_ID, "-c", file.toString()}, System.out);
        Class.forName("kafka.Kafka").getMethod("main", String[].class).invoke(null, (Object) new String[] {file.toString()});
    }

    /** Kafka needs a quorum also if it is alone. */
    private static void write(Path ours, Path file) throws IOException {
        var settings = new Properties();
        try (var in = Files.newInputStream(ours)) {
            settings.load(in);
        }
        if (!settings.containsKey("controller.quorum.voters")) {
            try (var probe = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                var address = "127.0.0.1:" + probe.getLocalPort();
                settings.setProperty("listeners", settings.getProperty("listeners") + ",CONTROLLER://" + address);
                settings.setProperty("controller.quorum.voters", "1@" + address);
            }
            settings.setProperty("process.roles", "broker,controller");
            settings.setProperty("controller.listener.names", "CONTROLLER");
            settings.setProperty("broker.session.timeout.ms", "3000");         // after a kill, it waits for its old session
            settings.setProperty("broker.heartbeat.interval.ms", "500");
        }
        try (var out = Files.newOutputStream(file)) {
            settings.store(out, null);
        }
    }
}
