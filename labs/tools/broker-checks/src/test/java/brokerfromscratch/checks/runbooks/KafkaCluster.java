package brokerfromscratch.checks.runbooks;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import brokerfromscratch.brokers.machine.Ports;
import brokerfromscratch.brokers.machine.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.common.Uuid;

/** Three brokers and three controllers of Apache Kafka, with logins and ACLs on every listener. */
final class KafkaCluster implements AutoCloseable {
    enum Layout { SEPARATE_DYNAMIC, COMBINED_STATIC }

    /** Kafka's jars come without its {@code bin} folder, so we write a script for each of these main classes. */
    private static final Map<String, String> SCRIPTS = Map.ofEntries(
        Map.entry("server-start", "kafka.Kafka"), Map.entry("storage", "kafka.tools.StorageTool"),
        tool("acls", "AclCommand"), tool("cluster", "ClusterTool"), tool("configs", "ConfigCommand"),
        tool("consumer-groups", "consumer.group.ConsumerGroupCommand"), tool("dump-log", "DumpLogSegments"),
        tool("features", "FeatureCommand"), tool("get-offsets", "GetOffsetShell"), tool("topics", "TopicCommand"),
        tool("leader-election", "LeaderElectionCommand"), tool("metadata-quorum", "MetadataQuorumCommand"),
        tool("reassign-partitions", "reassign.ReassignPartitionsCommand"), tool("transactions", "TransactionsCommand"));

    private static final String LOGIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
    private static final String ADMIN = "security.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN\n"
        + "sasl.jaas.config=" + LOGIN + "username=\"admin\" password=\"a\";\n";
    private static final String EVERY_NODE = """
        controller.listener.names=CONTROLLER
        inter.broker.listener.name=CLIENT
        listener.security.protocol.map=CLIENT:SASL_PLAINTEXT,CONTROLLER:SASL_PLAINTEXT
        sasl.enabled.mechanisms=PLAIN
        sasl.mechanism.inter.broker.protocol=PLAIN
        sasl.mechanism.controller.protocol=PLAIN
        listener.name.controller.plain.sasl.jaas.config=%1$s
        listener.name.client.plain.sasl.jaas.config=%1$s
        listener.name.client.sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-256
        listener.name.client.scram-sha-256.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;
        authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
        super.users=User:node;User:admin
        default.replication.factor=3
        auto.create.topics.enable=false
        # for a small, busy machine
        offsets.topic.num.partitions=3
        transaction.state.log.num.partitions=3
        log.cleaner.dedupe.buffer.size=2097152
        broker.session.timeout.ms=20000
        initial.broker.registration.timeout.ms=300000
        controller.quorum.fetch.timeout.ms=8000
        controller.quorum.election.timeout.ms=4000
        controller.quorum.request.timeout.ms=8000
        """.formatted(LOGIN + "username=\"node\" password=\"n\" user_node=\"n\" user_admin=\"a\";");

    final List<Node> nodes = new ArrayList<>();
    final Admin admin;

    /** Writes all files, and formats the nodes' first disks. */
    KafkaCluster(Layout layout, Path folder) throws IOException {
        writeScripts(Files.createDirectory(folder.resolve("bin")));
        var separate = layout == Layout.SEPARATE_DYNAMIC;
        for (int id : separate ? List.of(1, 2, 3, 11, 12, 13) : List.of(1, 2, 3)) {
            var separateRole = id <= 3 ? "broker" : "controller";
            var ports = Ports.take(2);
            nodes.add(new Node(id, separate ? separateRole : "broker,controller", ports.get(0), ports.get(1),
                Files.createDirectory(folder.resolve("node-" + id))));
        }
        var voters = controllers().stream().map(node -> node.id + "@127.0.0.1:" + node.controllerPort).toList();
        var quorum = separate ? "controller.quorum.bootstrap.servers=" + String.join(",", voters).replaceAll("\\d+@", "")
            : "controller.quorum.voters=" + String.join(",", voters);
        var firstVoters = voters.stream().map(voter -> voter + ":" + Uuid.randomUuid()).collect(joining(","));
        var format = "kafka-storage.sh format --cluster-id " + Uuid.randomUuid() + " --config ";
        for (var node : nodes) {
            configure(node, quorum);
            var ended = node.run(format + node.configuration().getFileName()
                + (node.isBroker() ? "" : " --initial-controllers " + firstVoters));
            assertThat(ended.exitCode()).as(ended.output()).isZero();
        }
        admin = Admin.create(asAdmin());
    }

    /** Waits for a condition, which may also throw while nodes are starting or stopping. */
    static void until(String expected, Callable<Boolean> condition) {
        await(expected).pollInSameThread().pollInterval(Duration.ofSeconds(1)).pollDelay(Duration.ZERO)
            .atMost(Duration.ofMinutes(4)).ignoreExceptionsInstanceOf(Exception.class).until(condition);
    }

    Node node(int id) {
        return those(node -> node.id == id).get(0);
    }

    List<Node> brokers() {
        return those(Node::isBroker);
    }

    List<Node> controllers() {
        return those(Node::isController);
    }

    List<Node> those(Predicate<Node> condition) {
        return nodes.stream().filter(condition).toList();
    }

    String addresses() {
        return brokers().stream().filter(Node::isRunning).map(Node::address).collect(joining(","));
    }

    /** Starts nodes with the disks that they have, and returns immediately. */
    void start(List<Node> stopped, String... options) throws IOException {
        for (var node : stopped) {
            node.start("kafka-server-start.sh " + node.configuration().getFileName() + " " + String.join(" ", options));
        }
    }

    /** Stops nodes cleanly. They stop together, because the last of three combined nodes would have no controller. */
    void stop(List<Node> running) {
        running.forEach(Node::askToStop);
        running.forEach(Node::awaitExit);
    }

    /** Waits until every running broker answers, and exactly the replicas on those brokers are in sync. */
    void awaitInSync() {
        for (var broker : those(node -> node.isBroker() && node.isRunning())) {
            var settings = asAdmin();
            settings.put("bootstrap.servers", broker.address());
            try (var client = Admin.create(settings)) {
                until("broker " + broker.id + " reports all replicas in sync", () -> isInSync(client));
            }
        }
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
        nodes.forEach(Node::kill);
    }

    private boolean isInSync(Admin client) throws Exception {
        var running = those(node -> node.isBroker() && node.isRunning()).stream().map(node -> node.id).toList();
        var topics = client.listTopics(new ListTopicsOptions().listInternal(true)).names().get();
        return client.describeCluster().nodes().get().size() == running.size()
            && client.describeTopics(topics).allTopicNames().get().values().stream()
                .flatMap(topic -> topic.partitions().stream())
                .allMatch(partition -> partition.replicas().stream()
                    .allMatch(replica -> partition.isr().contains(replica) == running.contains(replica.id())));
    }

    private Properties asAdmin() {
        var settings = new Properties();
        ADMIN.lines().map(line -> line.split("=", 2)).forEach(setting -> settings.put(setting[0], setting[1]));
        settings.put("bootstrap.servers", brokers().stream().map(Node::address).collect(joining(",")));
        return settings;
    }

    private static void configure(Node node, String quorum) throws IOException {
        var listeners = node.roles.replace("broker", "CLIENT://" + node.address())
            .replace("controller", "CONTROLLER://127.0.0.1:" + node.controllerPort);
        Files.writeString(node.configuration(), EVERY_NODE + String.join("\n", quorum, "node.id=" + node.id,
            "process.roles=" + node.roles, "listeners=" + listeners, "log.dirs=disk", ""));
        Files.writeString(node.folder.resolve("admin.properties"), ADMIN);
    }

    private static void writeScripts(Path bin) throws IOException {
        var libs = System.getProperty("apache.kafka.libs", "");
        assertThat(libs).as("-Dapache.kafka.libs=FOLDER").isNotEmpty();
        var java = Processes.java("-Xmx256m", "-Duser.language=", "-Duser.region=", "-cp", Path.of(libs).toAbsolutePath() + "/*")
            .stream().map(word -> "'" + word.replace("'", "'\\''") + "'").collect(joining(" "));
        for (var script : SCRIPTS.entrySet()) {
            var file = bin.resolve("kafka-" + script.getKey() + ".sh");
            Files.writeString(file, "#!/bin/sh\nexec " + java + " $KAFKA_OPTS " + script.getValue() + " \"$@\"\n");
            assertThat(file.toFile().setExecutable(true)).isTrue();
        }
    }

    private static Map.Entry<String, String> tool(String script, String mainClass) {
        return Map.entry(script, "org.apache.kafka.tools." + mainClass);
    }
}
