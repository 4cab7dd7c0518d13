package brokerfromscratch.console;

import brokerfromscratch.brokers.BrokerCluster;
import brokerfromscratch.brokers.Pause;
import brokerfromscratch.brokers.metrics.Exporter;
import brokerfromscratch.monitoring.Alerts;
import brokerfromscratch.monitoring.Past;
import brokerfromscratch.monitoring.Recorder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.utils.Utils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Puts the parts together: it starts or finds a cluster, watches it, and does what the buttons of the page ask for. */
final class Console implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Console.class);

    /** What a page shows. It has the partitions of one topic, and the number of partitions of all. */
    record View(List<Cluster.Node> nodes, Map<Integer, BrokerProcess.Status> processes, ControllerWatch.Controller controller,
        Map<String, Integer> topics, List<Cluster.Partition> partitions, Traffic.Status traffic, List<GroupWatch.Group> groups,
        Monitors.Status monitors, List<Alerts.Alert> alerts, List<Events.Event> events, Map<String, Long> lost,
        List<String> whoseCode, List<QueueWatch.Queue> queues, boolean isKnown, String clusterId, String topicId) {}

    /** The parts whose clients and memories belong to one cluster. */
    private record OfCluster(String id, ControllerWatch controller, GroupWatch groups, QueueWatch queues, Monitors monitors)
            implements AutoCloseable {
        @Override
        public void close() {
            Stream.of(monitors, queues, groups, controller).forEach(part -> Utils.closeQuietly(part, "part of the console"));
        }
    }

    private interface Watch {
        void look() throws InterruptedException;
    }

    private final Events events = new Events();
    private final LossDetector losses = new LossDetector(events);
    private final Map<Integer, BrokerProcess> processes = new TreeMap<>();
    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(5);
    private final Deque<AutoCloseable> parts = new ConcurrentLinkedDeque<>();
    private volatile Traffic traffic;
    private volatile List<String> whoseCode = List.of();

    // set by connect, before the web server starts
    private ClusterWatch cluster;
    private volatile OfCluster current;
    private Clients clients;
    private Topics topics;
    private GraphWatch past;                                          // null unless the cluster is our own, or an incident's

    /** Starts three brokers with two topics: one for a steady producer, and a quiet one for the user's lines. */
    void start(Path folder, Function<Path, List<String>> command, Path brokerJar)
            throws IOException, ExecutionException, InterruptedException {
        var exporter = Exporter.onFreePorts(brokerJar);
        var three = BrokerCluster.ofThree(folder, 0, Pause.allowedIn(exporter.addedTo(command)),
            Map.of("offsets.topic.num.partitions", "3", "group.initial.rebalance.delay.ms", "0",
                "group.consumer.session.timeout.ms", String.valueOf(Monitors.SESSION_TIMEOUT_MS),
                "group.consumer.heartbeat.interval.ms", String.valueOf(Monitors.HEARTBEAT_INTERVAL_MS)));
        for (int id = 1; id <= BrokerCluster.THREE; id++) {
            processes.put(id, own(new BrokerProcess(id, three.broker(id), events)));
            processes.get(id).launch();
        }
        for (var broker : three.brokers()) {
            broker.awaitReady();
        }
        three.awaitAllBrokers();
        connect(three.bootstrapServers(), Login.NONE);
        topics.create(new NewTopic("readings", Map.of(0, List.of(1, 2, 3), 1, List.of(2, 3, 1), 2, List.of(3, 1, 2))),
            new NewTopic("greetings", 3, (short) 3));
        setTraffic(awaitTopic("readings"), "all");
        var admin = clients.admin(Recorder.INTERVAL_MS);
        own(() -> admin.close(Duration.ZERO));
        var recorder = new Recorder(admin, processes.keySet().stream()
            .collect(Collectors.toMap(id -> id, id -> exporter.address(three.broker(id).properties()))),
            Duration.ofSeconds(3), Alerts.of(brokerJar));
        watchPast(() -> {
            recorder.look();
            return recorder.past();
        });
    }

    private Cluster.TopicId awaitTopic(String name) throws InterruptedException {
        for (var untilMs = Events.nowMs() + 30_000; Events.nowMs() < untilMs; Thread.sleep(50)) {
            var topic = cluster.latest().topicId(name);
            if (topic.isPresent()) {
                return topic.get();
            }
        }
        throw new Refusal("The brokers don't show the new topic '" + name + "'.");
    }

    void watchPast(GraphWatch.Source source) {
        past = new GraphWatch(source, events);
        repeat(past::look, Recorder.INTERVAL_MS);
    }

    Past past() {
        return past == null ? Past.NONE : past.latest();
    }

    /** Watches a running cluster. Nothing is written to it until the user asks for that. */
    void connect(String bootstrapServers, Login login) throws InterruptedException {
        cluster = own(new ClusterWatch(bootstrapServers, login, events));
        cluster.connect();
        clients = new Clients(cluster::bootstrapServers, login);
        topics = new Topics(clients);
        followCluster();
        own(() -> current.close());
        repeat(() -> {
            cluster.look();
            followCluster();
            endTrafficWithoutTopic();
        }, 200);
        repeat(() -> current.controller.look(), 300);
        repeat(() -> current.groups.look(), 500);
        repeat(() -> current.queues.look(), 500);
        repeat(() -> losses.look(cluster.latest(), Events.nowMs()), 500);
    }

    private void followCluster() {
        var old = current;
        var id = cluster.latest().id();
        if (old == null || !Objects.equals(old.id, id)) {
            current = new OfCluster(id, new ControllerWatch(clients, events), new GroupWatch(clients, cluster::latest, events),
                new QueueWatch(clients, clients.login(), cluster::latest), new Monitors(clients, events));
            Utils.closeQuietly(old, "the clients of the old cluster");
        }
    }

    String bootstrapServers() {
        return cluster.bootstrapServers();
    }

    View view(String topic) {
        var now = cluster.latest();
        return new View(now.nodes(), mapped(processes, BrokerProcess::status), current.controller.latest(),
            mapped(now.topics(), List::size), now.partitions(topic), trafficStatus().orElse(null), current.groups.latest(),
            current.monitors.status(), past == null ? null : past().alerts(), events.latest(), losses.latest(), whoseCode,
            current.queues.latest(), now.isKnown(), now.id(), now.topicId(topic).map(String::valueOf).orElse(""));
    }

    /** Lets the page say which classes in the brokers are the learner's. */
    void showWhoseCode(List<String> lines) {
        whoseCode = List.copyOf(lines);
    }

    RecordFeed feed(String topic) {
        return new RecordFeed(topic, cluster::latest, clients.login());
    }

    /** Does what a button or a form asks for, and returns the response. If it throws, the console is as it was before. */
    Object perform(String action, Form form) throws IOException, ExecutionException, InterruptedException {
        switch (action) {
            case "write" -> {
                return topics.write(existingTopic(form), form.text("key"), form.text("line"));
            }
            case "settings" -> {
                return topics.settings(form.text("topic"));
            }
            case "set" -> topics.set(form.text("topic"), form.text("setting").strip(), form.text("value").strip());
            case "reset" -> topics.set(form.text("topic"), form.text("setting"), null);
            case "create" -> topics.create(
                new NewTopic(form.text("name").strip(), form.number("partitions"), form.number("replicas")));
            case "delete" -> delete(form.text("topic"));
            case "elect" -> {
                return elect(existingTopic(form).name());
            }
            case "traffic" -> setTraffic(existingTopic(form), form.text("acks"));
            case "broker" -> press(form.number("id"), form.text("button"));
            case "add-consumer" -> current.monitors.add(existingTopic(form).name(), false);
            case "add-new-consumer" -> current.monitors.add(existingTopic(form).name(), true);
            case "kill-consumer" -> current.monitors.kill(form.text("name"));
            case "stop-consumer" -> current.monitors.stop(form.text("name"));
            default -> throw new Refusal("There is no action '" + action + "'.");
        }
        return Map.of();
    }

    private Cluster.TopicId existingTopic(Form form) {
        var topic = form.text("topic");
        return cluster.latest().topicId(topic).orElseThrow(() -> new Refusal("There is no topic '" + topic + "'."));
    }

    private void press(int id, String button) throws IOException, InterruptedException {
        Optional.ofNullable(processes.get(id)).orElseThrow(() -> new Refusal("The console has not started broker " + id))
            .press(button);
    }

    private Topics.Election elect(String topic) throws ExecutionException, InterruptedException {
        var beganMs = Events.nowMs();
        var election = topics.electPreferredLeaders(topic, cluster.latest().partitions(topic).size());
        events.click(Events.nowMs() - beganMs, "You ask for the preferred leaders of " + topic + ".");
        return election;
    }

    private void delete(String topic) throws ExecutionException, InterruptedException {
        topics.delete(topic);
        endTrafficTo(topic);
    }

    private synchronized void endTrafficTo(String topic) {
        if (traffic != null && traffic.status().topic().equals(topic)) {
            setTraffic(null, "off");
        }
    }

    private Optional<Traffic.Status> trafficStatus() {
        return Optional.ofNullable(traffic).map(Traffic::status);
    }

    private synchronized void endTrafficWithoutTopic() {
        if (traffic != null && traffic.hasLostItsTopic()) {
            events.add("The producer's topic " + traffic.status().topic() + " is gone.");
            setTraffic(null, "off");
        }
    }

    /** @param topic may be null if {@code acks} is "off" */
    private synchronized void setTraffic(Cluster.TopicId topic, String acks) {
        var old = traffic;
        traffic = acks.equals("off") ? null : new Traffic(topic, acks, clients, cluster::latest, events, losses);
        Utils.closeQuietly(old, "producer");
        events.add(traffic == null ? "The producer is off."
            : "A producer writes to " + topic.name() + " with acks=" + acks + ".");
    }

    private void repeat(Watch watch, long pauseMs) {
        threads.scheduleWithFixedDelay(() -> {
            try {
                watch.look();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (RuntimeException e) {                           // it would end the repetition silently
                if (!threads.isShutdown()) {
                    log.warn("cannot look at the cluster", e);
                }
            }
        }, 0, pauseMs, TimeUnit.MILLISECONDS);
    }

    private static <K, V, W> Map<K, W> mapped(Map<K, V> map, Function<V, W> function) {
        return map.entrySet().stream().collect(Collectors.toMap(Map.Entry::getKey, entry -> function.apply(entry.getValue())));
    }

    private <T extends AutoCloseable> T own(T part) {
        parts.addFirst(part);
        return part;
    }

    /** Ends whatever has been started so far, the brokers last. */
    @Override
    public void close() {
        threads.shutdownNow();
        Utils.closeQuietly(traffic, "producer");
        parts.forEach(part -> Utils.closeQuietly(part, "part of the console"));
    }
}
