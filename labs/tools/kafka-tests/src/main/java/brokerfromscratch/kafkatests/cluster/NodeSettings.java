package brokerfromscratch.kafkatests.cluster;

import brokerfromscratch.brokers.machine.Ports;
import java.io.File;
import java.io.IOException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kafka.server.KafkaConfig;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.types.Password;

/**
 * The settings of one node: those of the test, with free ports on the loopback address, and with all nodes as voters.
 *
 * @param ports by the name of the listener, in the test's order
 */
public record NodeSettings(Map<String, String> all, Map<String, Integer> ports) {
    static final String CONTROLLER = "CONTROLLER";
    /** For tests that do not set these. README.md has the reasons. */
    private static final Map<String, String> DEFAULTS = Map.of("offsets.topic.num.partitions", "3",
            "transaction.state.log.num.partitions", "3", "broker.session.timeout.ms", "9000",
            "controller.quorum.fetch.timeout.ms", "9000", "group.consumer.assignment.interval.ms", "0");

    static Map<Integer, NodeSettings> of(Map<Integer, Map<String, String>> given, Optional<String> zooKeeper) throws IOException {
        var nodes = new TreeMap<Integer, NodeSettings>();
        for (var node : given.entrySet()) {
            nodes.put(node.getKey(), of(node.getKey(), node.getValue()));
        }
        var voters = nodes.keySet().stream().map(id -> id + "@" + nodes.get(id).address(CONTROLLER)).toList();
        var coordination = zooKeeper.map(NodeSettings::withZooKeeper)
                .orElse(Map.of("controller.quorum.voters", String.join(",", voters),
                        "controller.quorum.first.election.unanimous", "false"));    // a test may start only some of its brokers
        nodes.values().forEach(node -> node.all.putAll(coordination));
        return nodes;
    }

    /** Tests wait 15 seconds until a stopped broker is noticed, so the session must be shorter. */
    /** A restart waits for the old session, and must take less than a test's {@code max.poll.interval.ms} of six seconds. */
    private static Map<String, String> withZooKeeper(String address) {
        return Map.of("coordination", "zookeeper", "zookeeper.connect", address + "/" + Uuid.randomUuid(),
                "zookeeper.session.timeout.ms", "3000");
    }

    private static NodeSettings of(int id, Map<String, String> given) throws IOException {
        var node = new NodeSettings(new TreeMap<>(DEFAULTS), new LinkedHashMap<>());
        node.all.putAll(given);
        List.of("advertised.listeners", "broker.id", "controller.quorum.voters", "controller.quorum.bootstrap.servers")
                .forEach(node.all::remove);
        node.all.putIfAbsent("log.dirs", given.get("log.dir"));
        for (var listener : (given.get("listeners") + "," + CONTROLLER).split(",")) {
            node.ports.put(listener.split(":")[0].strip(), Ports.take(1).get(0));
        }
        var listeners = node.ports.keySet().stream().map(name -> name + "://" + node.address(name)).toList();
        node.all.putAll(Map.of("node.id", String.valueOf(id), "process.roles", "broker,controller",
                "controller.listener.names", CONTROLLER, "listeners", String.join(",", listeners)));
        return node;
    }

    /** Returns the properties of a test as they would stand in a file. */
    public static Map<String, String> texts(Map<?, ?> properties) {
        var texts = new TreeMap<String, String>();
        properties.forEach((name, value) -> texts.put(name.toString(), text(value)));
        return texts;
    }

    private static String text(Object value) {
        if (value instanceof Collection<?> list) {
            return list.stream().map(String::valueOf).collect(Collectors.joining(","));
        }
        return value instanceof Password password ? password.value() : String.valueOf(value);
    }

    int id() {
        return Integer.parseInt(all.get("node.id"));
    }

    public String address(String listener) {
        return "localhost:" + ports.get(listener);
    }

    List<File> logDirs() {
        return Stream.of(all.get("log.dirs").split(",")).map(File::new).map(File::getAbsoluteFile).toList();
    }

    KafkaConfig asKafkaConfig() {
        var valid = new TreeMap<>(all);
        valid.putIfAbsent("controller.quorum.voters", all.get("node.id") + "@" + address(CONTROLLER));
        return new KafkaConfig(valid, false);
    }
}
