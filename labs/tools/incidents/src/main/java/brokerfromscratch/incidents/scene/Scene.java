package brokerfromscratch.incidents.scene;

import brokerfromscratch.brokers.BrokerCluster;
import brokerfromscratch.brokers.metrics.Exporter;
import brokerfromscratch.lab.LabException;
import brokerfromscratch.monitoring.Alerts;
import brokerfromscratch.monitoring.Past;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;

/** Three brokers, the fleet, the gateway and the alarms, in one folder. Nothing runs until an incident starts it. */
public final class Scene implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final Map<String, String> BROKER_SETTINGS = Map.of(
        "auto.create.topics.enable", "false",
        "group.initial.rebalance.delay.ms", "0",
        "offsets.topic.num.partitions", "3",
        "transaction.state.log.num.partitions", "3");

    private final Path folder;
    private final Names names;
    private final Exporter exporter;
    private final Function<Path, List<String>> brokerCommand;
    private final String bootstrapServers;
    private final List<Service> services = new CopyOnWriteArrayList<>();
    private final List<BrokerService> brokers = new ArrayList<>();
    private final List<AutoCloseable> closedAtEnd = new CopyOnWriteArrayList<>();
    private final Map<String, Object> clientSettings = new HashMap<>();
    private final Fleet fleet;
    private final Gateway gateway;
    private final Subscriber alarms;
    private final Alerts alertRules;
    private final Duration calm;
    private volatile Monitoring monitoring;
    private Admin admin;
    private int replicationFactor;

    /**
     * @param port    that of the first broker; 0 chooses free ports
     * @param command the command line of a broker, for its server.properties
     * @param calm    for how long the graphs show the cluster before its problem
     */
    public Scene(Path folder, Names names, int port, Path brokerJar, Function<Path, List<String>> command, Duration calm)
            throws IOException {
        this.calm = calm;
        this.alertRules = Alerts.of(brokerJar);
        this.folder = folder;
        this.names = names;
        this.exporter = Exporter.onFreePorts(brokerJar);
        this.brokerCommand = exporter.addedTo(command);
        Runtime.getRuntime().addShutdownHook(new Thread(this::endBrokers, "ending"));
        var cluster = BrokerCluster.ofThree(folder, port, brokerCommand, BROKER_SETTINGS);
        for (var broker : cluster.brokers()) {
            brokers.add(add(new BrokerService(broker, this::hasQuorum)));
        }
        bootstrapServers = cluster.bootstrapServers();
        clientSettings.putAll(Map.of("bootstrap.servers", bootstrapServers, "request.timeout.ms", 5_000,
            "default.api.timeout.ms", 15_000));
        fleet = new Fleet(names);
        gateway = add(new Gateway(folder.resolve("gateway"), fleet, names.topic(), bootstrapServers));
        alarms = addSubscriber("alarms", names.group());
    }

    /** Lets the reader see, stop and start one more service. It ends with the scene. */
    public <S extends Service> S add(S service) {
        services.add(service);
        return service;
    }

    /** Adds one more consumer group. The verdict requires that it keeps up. */
    public Subscriber addSubscriber(String name, String group) throws IOException {
        return add(new Subscriber(folder.resolve(name), names.topic(), group, bootstrapServers));
    }

    /** Closes something, such as a {@code Link}, when the scene ends. */
    public <C extends AutoCloseable> C closeAtEnd(C resource) {
        closedAtEnd.add(resource);
        return resource;
    }

    public void startBrokers() throws IOException {
        BrokerService.startTogether(brokers);
    }

    /** Creates the topic with three replicas. Each broker leads two partitions. */
    public void createTopic() throws InterruptedException, ExecutionException {
        createTopic(List.of(List.of(1, 2, 3), List.of(2, 3, 1), List.of(3, 1, 2)));
    }

    /** Creates the topic. Its partitions get these lists of replicas in turn. */
    public void createTopic(List<List<Integer>> replicas) throws InterruptedException, ExecutionException {
        replicationFactor = replicas.get(0).size();
        var assignment = IntStream.range(0, Names.PARTITIONS).boxed()
            .collect(Collectors.toMap(partition -> partition, partition -> replicas.get(partition % replicas.size())));
        await("three brokers have registered", () -> admin().describeCluster().nodes().get().size() == brokers.size());
        var topic = new NewTopic(names.topic(), assignment)
            .configs(Map.of("min.insync.replicas", "" + Math.min(2, replicationFactor)));
        // On a busy machine, the request can time out, and may have worked nevertheless.
        await("the topic exists", () -> admin().listTopics().names().get().contains(names.topic())
            || admin().createTopics(List.of(topic)).numPartitions(names.topic()).get() > 0);
    }

    /** Starts the applications, and records them at work with 20 readings a second. The ships go on sailing. */
    public void runNormally() throws IOException, InterruptedException {
        startApplications();
        recordCalm(20);
    }

    /** Starts the applications, and lets them work through the hour before the problem began. */
    public void startApplications() throws IOException, InterruptedException {
        gateway.start();
        for (var subscriber : subscribers()) {
            subscriber.start();
        }
        write(names.history(), Duration.ofMinutes(80), Duration.ofMinutes(20));
        for (var subscriber : subscribers()) {
            awaitZero(subscriber.name() + " has committed all readings", () -> Lag.of(admin(), subscriber).total());
        }
    }

    /** Lets the ships sail, and begins the graphs. Each later restart and change of a setting is a mark in them. */
    public void recordCalm(int readingsPerSecond) throws InterruptedException {
        fleet.sail(readingsPerSecond);
        monitoring = closeAtEnd(new Monitoring(this, alertRules));
        await("the graphs have begun", () -> past().timesMs().size() >= 2);
        TimeUnit.MILLISECONDS.sleep(calm.toMillis());
    }

    public Past past() {
        return monitoring == null ? Past.NONE : monitoring.past();
    }

    /** Lets the gateway write readings of the 20 minutes since the problem began. */
    public void writeBacklog(int readings) throws InterruptedException {
        write(readings, Duration.ofMinutes(20), Duration.ZERO);
    }

    private void write(int readings, Duration from, Duration to) throws InterruptedException {
        var end = fleet.addPast(readings, from, to);
        awaitZero("the gateway has written all readings", () -> Math.max(0L, end - fleet.acknowledged().nextClearBit(0)));
    }

    /** Waits until a condition holds. An exception counts as "not yet". */
    public void await(String what, Callable<Boolean> condition) throws InterruptedException {
        awaitZero(what, () -> condition.call() ? 0L : 1L);
    }

    /** Waits until nothing is left of some work, for as long as it shrinks. */
    private void awaitZero(String what, Callable<Long> work) throws InterruptedException {
        var lastFailure = "";
        var least = Long.MAX_VALUE;
        for (var began = System.nanoTime(); System.nanoTime() - began < PATIENCE.toNanos(); TimeUnit.MILLISECONDS.sleep(250)) {
            try {
                long left = work.call();
                if (left == 0) {
                    return;
                }
                if (left < least) {
                    least = left;
                    began = System.nanoTime();
                }
            } catch (InterruptedException e) {
                throw e;
            } catch (Exception e) {
                lastFailure = " (" + e + ")";
            }
        }
        throw new LabException("gave up waiting until " + what + lastFailure + ". The logs are in " + folder);
    }

    /** Returns the partitions of the topic to which the gateway writes. */
    public List<TopicPartitionInfo> partitions() throws InterruptedException, ExecutionException {
        var topic = gateway.topic().isEmpty() ? names.topic() : gateway.topic();
        return admin().describeTopics(List.of(topic)).allTopicNames().get().get(topic).partitions();
    }

    public int minInSyncReplicas() throws InterruptedException, ExecutionException {
        return Integer.parseInt(topicSetting("min.insync.replicas"));
    }

    /** Returns a setting of the topic to which the gateway writes. */
    public String topicSetting(String name) throws InterruptedException, ExecutionException {
        var topic = new ConfigResource(ConfigResource.Type.TOPIC, gateway.topic());
        return admin().describeConfigs(List.of(topic)).all().get().get(topic).get(name).value();
    }

    /** The settings of the clients that stage and judge the incident. They can be changed until {@link #admin} is called. */
    public Map<String, Object> clientSettings() {
        return clientSettings;
    }

    /** The file with the login for the reader's tools. It exists only if the cluster asks for one. */
    public Path adminSettings() {
        return folder.resolve("admin.properties");
    }

    public synchronized Admin admin() {
        if (admin == null) {
            admin = Admin.create(clientSettings);
            closeAtEnd(() -> admin.close(Duration.ZERO));
        }
        return admin;
    }

    public boolean hasQuorum() {
        return brokers.stream().filter(Service::isRunning).count() >= 2;
    }

    public List<Service> services() {
        return List.copyOf(services);
    }

    public List<Subscriber> subscribers() {
        return services.stream().filter(Subscriber.class::isInstance).map(Subscriber.class::cast).toList();
    }

    public List<BrokerService> brokers() {
        return List.copyOf(brokers);
    }

    public BrokerService broker(int id) {
        return brokers.get(id - 1);
    }

    /** The command line of a broker, for an incident that needs more of them. */
    public Function<Path, List<String>> brokerCommand() {
        return brokerCommand;
    }

    /** The number of replicas with which the topic was created. */
    public int replicationFactor() {
        return replicationFactor;
    }

    public Exporter exporter() {
        return exporter;
    }

    public Path folder() {
        return folder;
    }

    public Names names() {
        return names;
    }

    public String bootstrapServers() {
        return bootstrapServers;
    }

    public Fleet fleet() {
        return fleet;
    }

    public Gateway gateway() {
        return gateway;
    }

    public Subscriber alarms() {
        return alarms;
    }

    /** Is enough when this JVM ends, because the applications end with it. */
    private void endBrokers() {
        services.stream().filter(BrokerService.class::isInstance).map(BrokerService.class::cast)
            .forEach(broker -> quietly(broker::end));
    }

    @Override
    public void close() {
        services.stream().filter(service -> !(service instanceof BrokerService)).forEach(service -> quietly(service::stop));
        closedAtEnd.forEach(Scene::quietly);
        endBrokers();
    }

    private static void quietly(AutoCloseable ending) {
        try {
            ending.close();
        } catch (Exception e) {
            // the others must end, too
        }
    }
}
