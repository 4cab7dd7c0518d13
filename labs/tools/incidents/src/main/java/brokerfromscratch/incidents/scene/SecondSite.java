package brokerfromscratch.incidents.scene;

import brokerfromscratch.brokers.Broker;
import brokerfromscratch.brokers.Link;
import brokerfromscratch.brokers.Listener;
import brokerfromscratch.brokers.NodeSettings;
import brokerfromscratch.brokers.connect.ConnectJars;
import brokerfromscratch.brokers.connect.ConnectProcess;
import brokerfromscratch.brokers.machine.Ports;
import brokerfromscratch.brokers.metrics.Samples.Sample;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/**
 * A distant site, west, with one broker and Apache's MirrorMaker 2, which copies the topic from the scene's cluster, east. As a
 * service, it is the MirrorMaker; the broker is a service of its own.
 */
public final class SecondSite implements Service {
    /** How much older the newest copy is than the newest record, for each partition. */
    public static final String LAG = "mirror_lag_seconds";

    private final Scene scene;
    private final Path folder;
    private final String classPath = ConnectJars.require();
    private final List<Link> links = new ArrayList<>();
    private final BrokerService broker;
    private final ConnectProcess process;
    private final Map<String, Object> clientSettings;
    private final Admin admin;
    private volatile int starts;

    /** Call it before the brokers start, because each of them gets a listener behind a link. */
    public SecondSite(Scene scene) throws IOException {
        this.scene = scene;
        this.folder = scene.folder().resolve(name());
        var ports = Ports.take(1 + scene.brokers().size());
        for (int id = 1; id < ports.size(); id++) {
            addRemoteListener(scene.broker(id).settings(), ports.get(id));
        }
        var address = "127.0.0.1:" + ports.get(0);
        broker = scene.add(new BrokerService(new Broker(scene.folder().resolve("broker-west"), scene.brokerCommand(),
            lastPort -> NodeSettings.alone(ports.get(0)).with(Map.of("offsets.topic.num.partitions", "1"))), () -> true));
        writeSettings(address);
        process = ConnectProcess.mirrorMaker("west", settings().path(), log());
        Runtime.getRuntime().addShutdownHook(new Thread(process::close, "ending"));
        clientSettings = new HashMap<>(scene.clientSettings());
        clientSettings.put("bootstrap.servers", address);
        admin = Admin.create(clientSettings);
        scene.closeAtEnd(() -> admin.close(Duration.ZERO));
    }

    private void addRemoteListener(SettingsFile ofBroker, int port) throws IOException {
        var link = scene.closeAtEnd(new Link(0, port, () -> Link.Tap.NONE));
        links.add(link);
        ofBroker.setAll(NodeSettings.read(ofBroker.path()).listen(Listener.REMOTE, port, link.port()).toMap());
    }

    private void writeSettings(String west) throws IOException {
        var east = links.stream().map(link -> "127.0.0.1:" + link.port()).collect(Collectors.joining(","));
        settings().add("""
            # MirrorMaker runs in west, and reads this file when it starts. It reaches east over a long-distance link.
            clusters=east,west
            east.bootstrap.servers=%s
            west.bootstrap.servers=%s
            east->west.enabled=true
            east->west.topics=%s
            emit.heartbeats.enabled=false
            sync.topic.acls.enabled=false
            refresh.topics.interval.seconds=5
            replication.factor=1
            checkpoints.topic.replication.factor=1
            heartbeats.topic.replication.factor=1
            offset-syncs.topic.replication.factor=1
            config.storage.replication.factor=1
            offset.storage.replication.factor=1
            offset.storage.partitions=1
            status.storage.replication.factor=1
            west.scheduled.rebalance.max.delay.ms=0
            plugin.discovery=service_load
            west.plugin.discovery=service_load
            """.formatted(east, west, scene.names().topic()));
    }

    public void delay(Duration roundTrip) {
        links.forEach(link -> link.delay(roundTrip.dividedBy(2)));
    }

    public BrokerService broker() {
        return broker;
    }

    /** The settings of a client of west. */
    public Map<String, Object> clientSettings() {
        return clientSettings;
    }

    /** Returns {@link #LAG}, or nothing until each partition has a copy, and while a site does not answer. */
    public List<Sample> lag() throws InterruptedException {
        if (!broker.isRunning() || !scene.hasQuorum()) {
            return List.of();
        }
        try {
            var copies = newestMs(admin, "east." + scene.names().topic());
            return copies.containsValue(-1L) ? List.of() : newestMs(scene.admin(), scene.names().topic()).entrySet().stream()
                .map(newest -> new Sample(LAG, "partition=" + newest.getKey(),
                    (newest.getValue() - copies.getOrDefault(newest.getKey(), 0L)) / 1000)).toList();
        } catch (ExecutionException noSuchTopic) {
            return List.of();
        }
    }

    /** Returns the largest timestamp of each partition; -1 if it is empty. */
    private static Map<Integer, Long> newestMs(Admin admin, String topic) throws InterruptedException, ExecutionException {
        var request = admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic).partitions().stream()
            .collect(Collectors.toMap(info -> new TopicPartition(topic, info.partition()), info -> OffsetSpec.maxTimestamp()));
        return admin.listOffsets(request).all().get().entrySet().stream()
            .collect(Collectors.toMap(result -> result.getKey().partition(), result -> result.getValue().timestamp()));
    }

    @Override
    public String name() {
        return "mirror";
    }

    @Override
    public SettingsFile settings() {
        return new SettingsFile(folder.resolve("mirror-maker.properties"));
    }

    @Override
    public Path log() {
        return folder.resolve("mirror-maker.log");
    }

    @Override
    public boolean isRunning() {
        return process.isRunning();
    }

    @Override
    public int starts() {
        return starts;
    }

    @Override
    public void start() throws IOException {
        starts++;
        process.launch(classPath);
        BrokerService.noteProcess(folder, process.process().pid());
    }

    @Override
    public void stop() {
        process.stop();
    }
}
