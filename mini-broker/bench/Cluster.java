import static java.nio.charset.StandardCharsets.UTF_8;

import brokerfromscratch.brokers.machine.AotCache;
import brokerfromscratch.brokers.machine.BrokerCache;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;

/** The processes of one contestant, with the same settings for Apache Kafka and for our jar. Node ids begin at 0. */
final class Cluster {
    static final String JAVA = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    static final String USER = "admin";
    static final String PASSWORD = "for-a-benchmark";
    private static final String LOGIN = "org.apache.kafka.common.security.%sLoginModule required username=\"" + USER
            + "\" password=\"" + PASSWORD + "\" user_" + USER + "=\"" + PASSWORD + "\";";
    private static final Path KEYS = Bench.WORK.resolve("keys.p12");
    private static final String KAFKA_JARS = System.getenv("KAFKA_LIBS") + "/*";
    /** Those of kafka-server-start.sh, without JMX and the log of the collector. */
    private static final String KAFKA_FLAGS = "-Xmx1G -Xms1G -XX:+UseG1GC -XX:MaxGCPauseMillis=20 "
            + "-XX:InitiatingHeapOccupancyPercent=35 -XX:+ExplicitGCInvokesConcurrent -XX:MaxInlineLevel=15";

    private final String name;
    private final List<String> command;
    private final int nodes;
    private final int port;                                        // of node 0; the controllers' ports begin five higher
    private final boolean secure;
    private final Path folder;
    private final Map<Integer, Process> processes = new TreeMap<>();
    private final Proc proc = new Proc(processes.values());

    private Cluster(String name, List<String> command, int nodes, int port, boolean secure) {
        this.name = name;
        this.command = command;
        this.nodes = nodes;
        this.port = port;
        this.secure = secure;
        this.folder = Bench.WORK.resolve("cluster-" + port);
    }

    static Cluster kafka(String name, int nodes, int port, boolean secure) throws Exception {
        var command = new ArrayList<>(List.of(KAFKA_FLAGS.split(" ")));
        command.addAll(List.of("-Dlog4j2.configurationFile=" + Bench.HOME.resolve("log4j2-server.properties"),
                "-cp", KAFKA_JARS, "kafka.Kafka"));
        return new Cluster(name, command, nodes, port, secure).prepare();
    }

    /** @param withCache whether to use an AOT cache, which is made here so that it fits the JVM's options */
    static Cluster ours(String name, Path jar, boolean withCache, int nodes, int port, boolean secure) throws Exception {
        var flags = System.getenv("MINI_BROKER_FLAGS");
        var command = new ArrayList<>(flags != null ? List.of(flags.strip().split(" +"))
                : List.of("-Xmx256m", "@" + Bench.HOME.resolveSibling("config/jvm.options")));
        if (withCache) {
            var cache = new AotCache(Bench.WORK.resolve("mini-broker.aot"), List.of(jar));
            BrokerCache.make(cache, Stream.concat(Stream.of(JAVA), command.stream()).toList());
            if (cache.options().isEmpty()) {
                System.out.printf("mini-broker starts slowly, because this JVM has made no AOT cache%n%n");
            }
            command.addAll(cache.options());
        }
        command.addAll(List.of("-jar", jar.toAbsolutePath().normalize().toString()));
        return new Cluster(name, command, nodes, port, secure).prepare();
    }

    String name() {
        return name;
    }

    int nodes() {
        return nodes;
    }

    Proc proc() {
        return proc;
    }

    /** Kills the nodes, and gives them empty folders. */
    Cluster prepare() throws Exception {
        delete();
        Files.createDirectories(folder);
        if (secure && !Files.exists(KEYS)) {
            run(Path.of(JAVA).resolveSibling("keytool").toString(), "-genkeypair", "-keyalg", "EC", "-groupname", "secp256r1",
                    "-dname", "CN=broker", "-ext", "san=ip:127.0.0.1", "-keystore", KEYS.toString(), "-storepass", PASSWORD);
        }
        for (int node = 0; node < nodes; node++) {
            Files.writeString(file(node, ".properties"), settings(node) + (secure ? security() : ""));
            if (command.contains("kafka.Kafka")) {
                run(JAVA, "-XX:TieredStopAtLevel=1", "-cp", KAFKA_JARS, "kafka.tools.StorageTool", "format",
                        "-t", "AAAAAAAAAAAAAAAAAAAAAg", "-c", file(node, ".properties").toString());
            }
        }
        return this;
    }

    /** Adds lines to the properties file of each node. They override earlier lines, from the next start on. */
    void addSettings(String lines) throws IOException {
        for (int node = 0; node < nodes; node++) {
            Files.writeString(file(node, ".properties"), lines + "\n", StandardOpenOption.APPEND);
        }
    }

    /** Starts the nodes that are not running, and waits until their ports are open. */
    void start() throws Exception {
        for (int node = 0; node < nodes; node++) {
            if (!processes.containsKey(node)) {
                var builder = new ProcessBuilder(JAVA).redirectErrorStream(true).redirectOutput(file(node, ".log").toFile());
                builder.command().addAll(command);
                builder.command().add(file(node, ".properties").toString());
                processes.put(node, builder.start());
            }
        }
        for (int node = 0; node < nodes; node++) {
            awaitPort(node);
        }
    }

    /** Starts JMX in each node, as an exporter or JConsole would. */
    void startJmx() throws Exception {
        for (var process : processes.values()) {
            run(Path.of(JAVA).resolveSibling("jcmd").toString(), Long.toString(process.pid()), "ManagementAgent.start_local");
        }
    }

    /** Counts the names that contain {@code part} in this folder of all data directories. */
    long countFiles(String subfolder, String part) throws IOException {
        var count = 0L;
        for (int node = 0; node < nodes; node++) {
            try (var files = Files.list(file(node, "").resolve(subfolder))) {
                count += files.filter(file -> file.getFileName().toString().contains(part)).count();
            }
        }
        return count;
    }

    void kill(int node) {
        processes.remove(node).destroyForcibly().onExit().join();
    }

    void delete() throws IOException {
        List.copyOf(processes.keySet()).forEach(this::kill);
        Utils.delete(folder.toFile());
    }

    /** Returns the settings of a client, with these added. */
    Map<String, Object> client(Map<String, Object> more) {
        var settings = new HashMap<String, Object>(Map.of("bootstrap.servers", each("127.0.0.1:%2$d", port),
                "enable.metrics.push", false));
        if (nodes == 1) {
            // Long pauses would hide a fast start. Not in a cluster: a client that tries a dead leader so often postpones its
            // request for metadata with each failure, and never finds the new leader.
            settings.putAll(Map.of("retry.backoff.ms", 20, "retry.backoff.max.ms", 20, "reconnect.backoff.ms", 20,
                    "reconnect.backoff.max.ms", 20));
        }
        if (secure) {
            var mechanism = more.getOrDefault("sasl.mechanism", "PLAIN");
            settings.putAll(Map.of("security.protocol", "SASL_SSL", "sasl.mechanism", mechanism,
                    "sasl.jaas.config", LOGIN.formatted(mechanism.equals("PLAIN") ? "plain.Plain" : "scram.Scram"),
                    "ssl.truststore.type", "PKCS12", "ssl.truststore.location", KEYS.toString(),
                    "ssl.truststore.password", PASSWORD));
        }
        settings.putAll(more);
        return settings;
    }

    private String settings(int node) {
        return """
                process.roles=broker,controller
                node.id=%d
                controller.quorum.voters=%s
                listeners=CLIENT://127.0.0.1:%d,CONTROLLER://127.0.0.1:%d
                advertised.listeners=CLIENT://127.0.0.1:%3$d
                controller.listener.names=CONTROLLER
                inter.broker.listener.name=CLIENT
                listener.security.protocol.map=CLIENT:%5$s,CONTROLLER:%5$s
                log.dirs=%6$s
                offsets.topic.replication.factor=%7$d
                transaction.state.log.replication.factor=%7$d
                transaction.state.log.min.isr=%8$d
                share.coordinator.state.topic.replication.factor=%7$d
                share.coordinator.state.topic.min.isr=%8$d
                min.insync.replicas=%8$d
                auto.create.topics.enable=false
                log.segment.delete.delay.ms=0
                log.initial.task.delay.ms=0
                """.formatted(node, each("%d@127.0.0.1:%d", port + 5), port + node, port + 5 + node,
                secure ? "SASL_SSL" : "PLAINTEXT", file(node, ""), nodes, Math.min(nodes, 2));
    }

    private static String security() {
        return """
                ssl.keystore.type=PKCS12
                ssl.keystore.location=%1$s
                ssl.keystore.password=%2$s
                ssl.truststore.type=PKCS12
                ssl.truststore.location=%1$s
                ssl.truststore.password=%2$s
                sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-256
                sasl.mechanism.inter.broker.protocol=PLAIN
                sasl.mechanism.controller.protocol=PLAIN
                listener.name.controller.sasl.enabled.mechanisms=PLAIN
                listener.name.controller.plain.sasl.jaas.config=%3$s
                listener.name.client.plain.sasl.jaas.config=%3$s
                listener.name.client.scram-sha-256.sasl.jaas.config=\
                org.apache.kafka.common.security.scram.ScramLoginModule required;
                authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
                super.users=User:%4$s
                """.formatted(KEYS, PASSWORD, LOGIN.formatted("plain.Plain"), USER);
    }

    /** Formats the id and the port of each node. */
    private String each(String format, int firstPort) {
        return IntStream.range(0, nodes).mapToObj(node -> format.formatted(node, firstPort + node))
                .collect(Collectors.joining(","));
    }

    private Path file(int node, String suffix) {
        return folder.resolve("node-" + node + suffix);
    }

    private void awaitPort(int node) throws Exception {
        for (int tries = 0; tries < 30_000 && processes.get(node).isAlive(); tries++) {
            try {
                new Socket("127.0.0.1", port + node).close();
                return;
            } catch (IOException e) {
                Thread.sleep(4);
            }
        }
        throw new IOException(name + " did not start:\n" + Files.readString(file(node, ".log")));
    }

    private static void run(String... command) throws Exception {
        var process = new ProcessBuilder(command).redirectErrorStream(true).start();
        var output = new String(process.getInputStream().readAllBytes(), UTF_8);
        if (process.waitFor() != 0) {
            throw new IOException(String.join(" ", command) + " has failed:\n" + output);
        }
    }
}
