package kubernetes;

import brokerfromscratch.brokers.machine.Ports;
import brokerfromscratch.testkit.Clients;
import brokerfromscratch.testkit.Patience;
import brokerfromscratch.testkit.TemporaryFolders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import minibroker.BrokerConfig;
import minibroker.EmbeddedBroker;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;

/**
 * Three brokers in place of the pods mini-broker-0 to mini-broker-2. This is no Kubernetes: it takes from the manifest what a new
 * pod finds on its disk, and where DNS leads the address that a broker tells its clients.
 */
final class Pods implements AutoCloseable {
    static final int COUNT = 3;
    /** For {@link #writeToEach}: each topic has a partition for each broker, and one replica. */
    static final Map<String, String> ONE_REPLICA = Map.of("default.replication.factor", "1", "min.insync.replicas", "1",
        "num.partitions", String.valueOf(COUNT));
    private static final int PATIENCE_MS = 3_000;
    private static final int CLIENTS = 9092;
    private static final Pattern ADDRESS = Pattern.compile("(?s)(?:.*,)?\\s*PLAINTEXT://([^:/,]*):(\\d+)\\s*(?:,.*)?");

    private final Manifest disks;
    private final Manifest addresses;
    private final Map<String, String> settings;
    private final Path folder;
    private final List<Integer> ports = freePorts(2 * COUNT + 1);     // for clients, for the quorum, and one that stays closed
    private final Map<Integer, EmbeddedBroker> brokers = new LinkedHashMap<>();

    private Pods(Manifest disks, Manifest addresses, Map<String, String> settings) {
        this.disks = disks;
        this.addresses = addresses;
        this.settings = settings;
        try {
            this.folder = Files.createTempDirectory("pods-");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * No pod runs yet.
     *
     * @param disks     says what a new pod finds on its disk
     * @param addresses says what the brokers tell their clients, and which names DNS knows
     * @param settings  of server.properties, for all brokers
     */
    static Pods of(Manifest disks, Manifest addresses, Map<String, String> settings) {
        return new Pods(disks, addresses, settings);
    }

    private static List<Integer> freePorts(int count) {
        try {
            return Ports.take(count);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Creates all pods at the same time, and returns when clients can use them. */
    Pods startAll() {
        IntStream.range(0, COUNT).forEach(this::begin);
        brokers.keySet().forEach(this::awaitReady);
        return this;
    }

    /** Creates one pod. It is ready when most of the others run, too. */
    void begin(int pod) {
        brokers.computeIfAbsent(pod, any -> {
            try {
                return EmbeddedBroker.launch(BrokerConfig.of(config(pod)));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private Map<String, String> config(int pod) {
        var voters = IntStream.range(0, COUNT).mapToObj(voter -> voter + "@127.0.0.1:" + ports.get(COUNT + voter));
        var all = new LinkedHashMap<>(Map.of(
            "process.roles", "broker,controller",
            "node.id", String.valueOf(pod),
            "controller.quorum.voters", voters.collect(Collectors.joining(",")),
            "controller.listener.names", "CONTROLLER",
            "listeners", "PLAINTEXT://127.0.0.1:" + ports.get(pod) + ",CONTROLLER://127.0.0.1:" + ports.get(COUNT + pod),
            "advertised.listeners", "PLAINTEXT://127.0.0.1:" + portBehind(addressOf(addresses, pod)),
            "log.dirs", folder.resolve(disks.podName(pod)).toString(),
            "default.replication.factor", "3",
            "min.insync.replicas", "2"));
        all.putAll(settings);
        return all;
    }

    /** Deletes all pods at the same time, for example because of a power failure, and creates them again. */
    void replaceAll() {
        pauseAll();
        IntStream.range(0, COUNT).forEach(pod -> delete(pod, EmbeddedBroker::kill));
        startAll();
    }

    /** Brokers are killed one after the other. Without this, the later ones would notice and log a warning. */
    private void pauseAll() {
        brokers.values().forEach(EmbeddedBroker::pause);
    }

    /** Deletes a pod after its broker has stopped cleanly. */
    void delete(int pod) {
        delete(pod, EmbeddedBroker::close);
    }

    /** The disk stays if the manifest says so. */
    private void delete(int pod, Consumer<EmbeddedBroker> end) {
        end.accept(brokers.remove(pod));
        if (!disks.keepsData()) {
            deleteTree(folder.resolve(disks.podName(pod)));
        }
    }

    void awaitReady(int pod) {
        try {
            brokers.get(pod).awaitReady();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    // ---- addresses ----

    /** What a broker tells its clients: HOST:PORT. Without the setting, it is the host name of its pod. */
    static String addressOf(Manifest manifest, int pod) {
        var listeners = manifest.environment(pod).getOrDefault("KAFKA_ADVERTISED_LISTENERS",
            "PLAINTEXT://" + manifest.podName(pod) + ":" + CLIENTS);
        var address = ADDRESS.matcher(listeners);
        return address.matches() ? address.group(1) + ":" + address.group(2) : listeners;
    }

    static String hostOf(String address) {
        return address.replaceFirst(":\\d+$", "");
    }

    /** Returns the port of the broker that a client reaches. If there is none, nothing listens at that port. */
    private int portBehind(String address) {
        var pod = new Dns(addresses).podAt(hostOf(address));
        return ports.get(pod.isPresent() && address.endsWith(":" + CLIENTS) ? pod.getAsInt() : 2 * COUNT);
    }

    /** True if this port of the container is open: 9092 for clients, 9093 for the other brokers. */
    boolean answers(int pod, int port) {
        var real = port == CLIENTS ? ports.get(pod) : port == CLIENTS + 1 ? ports.get(COUNT + pod) : ports.get(2 * COUNT);
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress("127.0.0.1", real), 1_000);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Waits until a port is open. */
    void await(int pod, int port) {
        Patience.await("the pod opens its port").until(() -> answers(pod, port));
    }

    Clients clients() {
        return Clients.of(ports.subList(0, COUNT).stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(",")));
    }

    /** Creates a topic with three replicas. On a busy computer, a broker that has just started can be fenced for a moment. */
    static void createTopic(Clients clients, String topic) {
        Patience.await("three brokers are available").until(() -> {
            try {
                clients.createTopic(topic, 1);
                return true;
            } catch (ExecutionException e) {
                if (e.getCause() instanceof InvalidReplicationFactorException) {
                    return false;
                }
                throw e;
            }
        });
    }

    /**
     * A client writes one record to each partition of a new topic, and each broker leads one of them. Returns for each record what
     * went wrong, or "" if it was acknowledged. The first error ends it.
     */
    List<String> writeToEach(String topic) throws InterruptedException {
        try (var clients = clients()) {
            var producer = clients.producer(Map.of("delivery.timeout.ms", PATIENCE_MS, "max.block.ms", PATIENCE_MS,
                "request.timeout.ms", PATIENCE_MS / 4, "linger.ms", 0, "enable.idempotence", false));
            var errors = new ArrayList<String>();
            for (int partition = 0; partition < COUNT; partition++) {
                try {
                    producer.send(new ProducerRecord<>(topic, partition, "container-7", "-18.2")).get();
                    errors.add("");
                } catch (ExecutionException e) {
                    errors.add(e.getCause().getMessage());
                    return errors;                                // the others would take as long
                }
            }
            return errors;
        }
    }

    @Override
    public void close() {
        pauseAll();
        brokers.values().forEach(EmbeddedBroker::kill);
        TemporaryFolders.delete(folder);
    }

    private static void deleteTree(Path root) {
        try (var files = Files.walk(root)) {
            for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
