package brokerfromscratch.testkit.outside;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Writes the file with which a node starts. A learner's program needs only its first lines. The others let the same checks pass
 * on the finished broker and on Apache Kafka.
 *
 * @param ports for clients and for the quorum, node by node
 */
record NodeSettings(List<Integer> ports) {
    int clientPort(int node) {
        return ports.get(2 * node - 2);
    }

    private int quorumPort(int node) {
        return ports.get(2 * node - 1);
    }

    Path write(int node, int advertisedPort, Path data, Path file) throws IOException {
        var count = ports.size() / 2;
        var lines = new ArrayList<>(List.of(
            "node.id=" + node,
            "listeners=PLAINTEXT://127.0.0.1:" + clientPort(node)
                + (count == 1 ? "" : ",CONTROLLER://127.0.0.1:" + quorumPort(node)),
            "advertised.listeners=PLAINTEXT://127.0.0.1:" + advertisedPort,
            "log.dirs=" + escaped(data)));
        if (count > 1) {
            lines.add("controller.quorum.voters=" + IntStream.rangeClosed(1, count)
                .mapToObj(each -> each + "@127.0.0.1:" + quorumPort(each)).collect(Collectors.joining(",")));
            lines.addAll(List.of("process.roles=broker,controller", "controller.listener.names=CONTROLLER",
                "default.replication.factor=3", "min.insync.replicas=2", "replica.lag.time.max.ms=4000",
                "broker.session.timeout.ms=3000", "broker.heartbeat.interval.ms=500"));
        }
        lines.addAll(List.of("auto.create.topics.enable=false", "offsets.topic.num.partitions=1",
            "offsets.topic.replication.factor=" + count, "group.initial.rebalance.delay.ms=0",
            "group.min.session.timeout.ms=1000"));
        return Files.write(file, lines);
    }

    /** The file has only ASCII, so it is read correctly in each encoding. Windows accepts slashes, too. */
    private static String escaped(Path path) {
        return path.toString().replace(path.getFileSystem().getSeparator(), "/").chars()
            .mapToObj(c -> c > '~' || c == '\\' ? "\\u%04x".formatted(c) : Character.toString(c)).collect(Collectors.joining());
    }
}
