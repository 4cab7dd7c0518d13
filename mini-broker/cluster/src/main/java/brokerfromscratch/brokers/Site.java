package brokerfromscratch.brokers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/**
 * One of {@link TwoSites}: a cluster, and the MirrorMaker that copies the other site's topics into it. Each broker has a listener
 * for clients, and a listener {@code REMOTE} behind a {@link Link}, which only the other site's MirrorMaker uses.
 *
 * <pre>
 *   folder/broker-1                  see {@link Broker}
 *   folder/mirror-maker.properties   read at each start of MirrorMaker
 *   folder/mirror-maker.log          its warnings and errors, from all starts
 * </pre>
 */
public final class Site {
    /** The ports of one broker, in the order of their numbers. */
    private enum Port { CLIENTS, QUORUM, REMOTE, LINK }

    static final int PORTS_PER_BROKER = Port.values().length;
    private static final int ADMIN_TIMEOUT_MS = 5_000;

    private final String name;
    private final String otherName;
    private final Path folder;
    private final List<Integer> ports;
    private final List<Link> links = new ArrayList<>();
    private final List<Broker> brokers = new ArrayList<>();
    private final ConnectProcess mirrorMaker;

    /** @param ports {@link #PORTS_PER_BROKER} for each broker */
    Site(String name, String otherName, Path folder, List<Integer> ports, Function<Path, List<String>> command) {
        this.name = name;
        this.otherName = otherName;
        this.folder = folder;
        this.ports = ports;
        for (int id = 1; id <= size(); id++) {
            links.add(new Link(port(id, Port.LINK), port(id, Port.REMOTE), () -> Link.Tap.NONE));
            brokers.add(new Broker(folder.resolve("broker-" + id), command, settings(id)));
        }
        this.mirrorMaker = ConnectProcess.mirrorMaker(name, mirrorMakerSettings(), folder.resolve("mirror-maker.log"));
    }

    public String name() {
        return name;
    }

    /** Returns the addresses for clients. Their connections do not pass the link. */
    public String bootstrapServers() {
        return eachBroker(id -> address(id, Port.CLIENTS));
    }

    /** Returns the addresses for a client that is on the other site. All its connections pass the link. */
    public String remoteBootstrapServers() {
        return eachBroker(id -> address(id, Port.LINK));
    }

    /**
     * Starts the processes of this site that are not running, on their old ports and data. Returns when clients can use the
     * brokers; MirrorMaker needs some seconds more.
     */
    public void start() throws IOException {
        var classPath = ConnectJars.require();
        startBrokers();
        mirrorMaker.launch(classPath);
    }

    /** Kills the brokers and MirrorMaker as SIGKILL does, and waits until they have ended. */
    public void kill() throws InterruptedException {
        for (var broker : brokers) {
            broker.kill();
        }
        mirrorMaker.kill();
    }

    /** Returns the brokers in the order of their ids, which begin with 1. */
    public List<Broker> brokers() {
        return List.copyOf(brokers);
    }

    /** Returns the MirrorMaker that writes to this site. */
    public ConnectProcess mirrorMaker() {
        return mirrorMaker;
    }

    public Path mirrorMakerSettings() {
        return folder.resolve("mirror-maker.properties");
    }

    /**
     * Returns when the other site wrote the newest heartbeat that has arrived here, in milliseconds since 1970. A site writes one
     * each second. Empty if none has arrived, or if this site does not answer.
     */
    public OptionalLong lastHeartbeatMs() {
        try (var admin = admin()) {
            return lastHeartbeatMs(admin);
        }
    }

    /** Returns when a heartbeat has arrived here that the other site wrote after this call began. */
    public void awaitHeartbeat() throws IOException, InterruptedException {
        var beganMs = System.currentTimeMillis();
        try (var admin = admin()) {
            mirrorMaker.awaitReady(() -> lastHeartbeatMs(admin).orElse(0) >= beganMs);
        }
    }

    private OptionalLong lastHeartbeatMs(Admin admin) {
        var heartbeats = new TopicPartition(otherName + ".heartbeats", 0);
        try {
            if (!admin.listTopics().names().get().contains(heartbeats.topic())) {
                return OptionalLong.empty();
            }
            var newest = admin.listOffsets(Map.of(heartbeats, OffsetSpec.maxTimestamp())).partitionResult(heartbeats).get();
            return newest.timestamp() < 0 ? OptionalLong.empty() : OptionalLong.of(newest.timestamp());
        } catch (ExecutionException noAnswer) {
            return OptionalLong.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return OptionalLong.empty();
        }
    }

    private Admin admin() {
        return Admin.create(Map.of("bootstrap.servers", bootstrapServers(), "request.timeout.ms", ADMIN_TIMEOUT_MS,
            "default.api.timeout.ms", ADMIN_TIMEOUT_MS));
    }

    void startBrokers() throws IOException {
        var stopped = brokers.stream().filter(broker -> !broker.isRunning()).toList();
        for (var broker : stopped) {
            broker.launch();                      // a broker is ready only when it has found another one
        }
        for (var broker : stopped) {
            broker.awaitReady();
        }
    }

    /** Writes MirrorMaker's settings: the text of the example, with the addresses as this site sees them. */
    void configureMirrorMaker(Site other) throws IOException {
        var example = Files.readString(Checkout.root().resolve("mini-broker/deploy/mirror-maker.properties"));
        Files.createDirectories(folder);
        Files.writeString(mirrorMakerSettings(), example.replaceAll("(?m)^# (tag|end)::.*\\R", "")
            .replace(name + ":9092", bootstrapServers()).replace(other.name + ":9092", other.remoteBootstrapServers()));
    }

    List<Link> links() {
        return links;
    }

    /** Returns settings that are valid for mini-broker and for Apache Kafka. */
    private Map<String, String> settings(int id) {
        var forClients = "PLAINTEXT://" + address(id, Port.CLIENTS);
        var settings = new HashMap<>(Map.of(
            "process.roles", "broker,controller",
            "node.id", Integer.toString(id),
            "controller.quorum.voters", eachBroker(voter -> voter + "@" + address(voter, Port.QUORUM)),
            "controller.listener.names", "CONTROLLER",
            "listeners", forClients + ",CONTROLLER://" + address(id, Port.QUORUM) + ",REMOTE://" + address(id, Port.REMOTE),
            "advertised.listeners", forClients + ",REMOTE://" + address(id, Port.LINK),
            "listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,REMOTE:PLAINTEXT"));
        List.of("default.replication.factor", "offsets.topic.replication.factor", "transaction.state.log.replication.factor")
            .forEach(factor -> settings.put(factor, Integer.toString(size())));
        List.of("min.insync.replicas", "transaction.state.log.min.isr")
            .forEach(minimum -> settings.put(minimum, Integer.toString(size() / 2 + 1)));
        return settings;
    }

    private int size() {
        return ports.size() / PORTS_PER_BROKER;
    }

    private int port(int brokerId, Port which) {
        return ports.get((brokerId - 1) * PORTS_PER_BROKER + which.ordinal());
    }

    private String address(int brokerId, Port which) {
        return "127.0.0.1:" + port(brokerId, which);
    }

    private String eachBroker(Function<Integer, String> text) {
        return IntStream.rangeClosed(1, size()).boxed().map(text).collect(Collectors.joining(","));
    }
}
