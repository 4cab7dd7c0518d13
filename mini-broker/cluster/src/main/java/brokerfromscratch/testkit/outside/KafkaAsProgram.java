package brokerfromscratch.testkit.outside;

import brokerfromscratch.brokers.ApacheKafka;
import brokerfromscratch.brokers.Listener;
import brokerfromscratch.brokers.NodeSettings;
import brokerfromscratch.brokers.machine.Ports;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Starts Apache Kafka like a learner's program, with nothing but a file of settings, so that the checks can be run on it. It
 * stays one process, because only that can be paused. Kafka's jars must be on the class path.
 */
public final class KafkaAsProgram {
    private KafkaAsProgram() {
    }

    public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
        var file = Path.of(arguments[0] + ".kafka");
        if (!Files.exists(file)) {
            withQuorum(NodeSettings.read(Path.of(arguments[0]))).write(file);
        }
        Class.forName("kafka.tools.StorageTool").getMethod("execute", String[].class, PrintStream.class).invoke(null,
            new String[] {"format", "--ignore-formatted", "-t", ApacheKafka.CLUSTER_ID, "-c", file.toString()}, System.out);
        Class.forName("kafka.Kafka").getMethod("main", String[].class).invoke(null, (Object) new String[] {file.toString()});
    }

    /** Kafka needs a quorum even if it is alone. After a kill, it waits for its old session, so that is short. */
    private static NodeSettings withQuorum(NodeSettings settings) throws IOException {
        if (settings.hasQuorum()) {
            return settings;
        }
        int port = Ports.take(1).get(0);
        return settings.listen(Listener.QUORUM, port, port).quorum(List.of(port))
            .with(Map.of("broker.session.timeout.ms", "3000", "broker.heartbeat.interval.ms", "500"));
    }
}
