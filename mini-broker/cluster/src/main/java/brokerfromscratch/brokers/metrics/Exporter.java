package brokerfromscratch.brokers.metrics;

import brokerfromscratch.brokers.Broker;
import brokerfromscratch.brokers.machine.BrokerFailure;
import brokerfromscratch.brokers.machine.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Starts brokers with Prometheus' JMX exporter, and reads their metrics from it. Each broker is known by its server.properties,
 * and keeps its port when it is started again. Any thread may call this class.
 *
 * <pre>
 *   var exporter = Exporter.onFreePorts(jar);
 *   var cluster = BrokerCluster.ofThree(folder, 0, exporter.addedTo(BrokerJar.of(jar)));
 *   cluster.start();
 *   exporter.read(cluster.broker(1)).sum("kafka_server_replicamanager_leadercount");
 * </pre>
 */
public final class Exporter {
    /** The port that most installations give to this exporter. */
    public static final int USUAL_PORT = 9404;
    private static final String JAR = "jmx_prometheus_javaagent-1.0.1.jar";
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final Path jar;
    private final Path rules;
    private final int firstPort;
    private final Map<Path, Integer> ports = new HashMap<>();                  // guarded by this

    /**
     * @param brokerJar mini-broker/target/mini-broker.jar; the exporter and its rules are found from there
     * @param firstPort of the first broker; the others get the next ones. 0 chooses free ports
     */
    public Exporter(Path brokerJar, int firstPort) {
        this.jar = brokerJar.toAbsolutePath().resolveSibling(JAR);
        this.rules = jar.getParent().resolveSibling("config").resolve("jmx-exporter.yaml");
        this.firstPort = firstPort;
        if (!Files.isRegularFile(jar)) {
            throw new BrokerFailure("the JMX exporter is missing: " + jar + ". `mvn -pl mini-broker -am package` puts it there");
        }
        if (jar.toString().contains("=")) {
            throw new BrokerFailure("Java cannot load the JMX exporter from a folder with \"=\" in its path: " + jar);
        }
    }

    public static Exporter onFreePorts(Path brokerJar) {
        return new Exporter(brokerJar, 0);
    }

    /** Returns the same command line with the exporter. */
    public Function<Path, List<String>> addedTo(Function<Path, List<String>> command) {
        return properties -> {
            var words = new ArrayList<>(command.apply(properties));
            words.add(1, option(properties));
            return words;
        };
    }

    /** Returns the option of the JVM that starts the exporter for the broker with this server.properties. */
    public String option(Path properties) {
        return "-javaagent:" + jar + "=127.0.0.1:" + port(properties) + ":" + rules;
    }

    /** Returns where a browser or Prometheus finds the metrics of the broker with this server.properties. */
    public URI address(Path properties) {
        return URI.create("http://127.0.0.1:" + port(properties) + "/metrics");
    }

    /**
     * Returns the metrics of a broker. They appear a second after it is ready; until then, there are only those of the JVM.
     *
     * @throws IOException if the broker does not run, or does not answer within ten seconds
     */
    public Samples read(Broker broker) throws IOException {
        return Samples.read(address(broker.properties()), TIMEOUT);
    }

    private synchronized int port(Path properties) {
        return ports.computeIfAbsent(properties, unknown -> firstPort == 0 ? freePort() : firstPort + ports.size());
    }

    private static int freePort() {
        try {
            return Ports.take(1).get(0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
