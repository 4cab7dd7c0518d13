package brokerfromscratch.brokers;

import brokerfromscratch.brokers.connect.ConnectJars;
import brokerfromscratch.brokers.connect.ConnectProcess;
import brokerfromscratch.brokers.machine.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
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
    /** For clients, for the quorum, for {@code REMOTE}, and for the link to it. */
    static final int PORTS_PER_BROKER = 4;
    private static final int ADMIN_TIMEOUT_MS = 5_000;

    private final String name;
    private final String otherName;
    private final Path folder;
    private final BrokerCluster cluster;
    private final ConnectProcess mirrorMaker;

    /** @param ports {@link #PORTS_PER_BROKER} for each broker */
    Site(String name, String otherName, Path folder, List<Integer> ports, Function<Path, List<String>> command)
            throws IOException {
        this.name = name;
        this.otherName = otherName;
        this.folder = folder;
        this.cluster = ClusterPlan.processes(ports.size() / PORTS_PER_BROKER, command).in(folder).at(ports).withQuorum()
            .link(Listener.REMOTE).build();
        this.mirrorMaker = ConnectProcess.mirrorMaker(name, mirrorMakerSettings(), folder.resolve("mirror-maker.log"));
    }

    public String name() {
        return name;
    }

    /** Returns the addresses for clients. Their connections do not pass the link. */
    public String bootstrapServers() {
        return cluster.bootstrapServers();
    }

    /** Returns the addresses for a client that is on the other site. All its connections pass the link. */
    public String remoteBootstrapServers() {
        return cluster.addresses(Listener.REMOTE);
    }

    /**
     * Starts the processes of this site that are not running, on their old ports and data. Returns when clients can use the
     * brokers; MirrorMaker needs some seconds more.
     */
    public void start() throws IOException {
        var classPath = ConnectJars.require();
        cluster.start();
        mirrorMaker.launch(classPath);
    }

    /** Kills the brokers and MirrorMaker as SIGKILL does, and waits until they have ended. */
    public void kill() throws InterruptedException {
        for (var broker : brokers()) {
            broker.kill();
        }
        mirrorMaker.kill();
    }

    /** Returns the brokers in the order of their ids, which begin with 1. */
    public List<Broker> brokers() {
        return cluster.brokers();
    }

    /** Returns the brokers as a cluster. Do not close it, because it belongs to the {@link TwoSites}. */
    public BrokerCluster cluster() {
        return cluster;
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

    /** Writes MirrorMaker's settings: the text of the example, with the addresses as this site sees them. */
    void configureMirrorMaker(Site other) throws IOException {
        var example = Files.readString(Checkout.root().resolve("mini-broker/deploy/mirror-maker.properties"));
        Files.createDirectories(folder);
        Files.writeString(mirrorMakerSettings(), example.replaceAll("(?m)^# (tag|end)::.*\\R", "")
            .replace(name + ":9092", bootstrapServers()).replace(other.name + ":9092", other.remoteBootstrapServers()));
    }
}
