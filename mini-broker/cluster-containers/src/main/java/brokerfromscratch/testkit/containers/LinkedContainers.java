package brokerfromscratch.testkit.containers;

import brokerfromscratch.testkit.RawConnection;
import brokerfromscratch.testkit.faults.LinkedBrokers;
import brokerfromscratch.testkit.faults.LinkedCluster;
import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.model.ExposedPort;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.Network;
import org.testcontainers.kafka.KafkaContainer;
import org.testcontainers.lifecycle.Startables;
import org.testcontainers.utility.DockerImageName;

/**
 * Apache Kafka in containers behind the links of a {@link LinkedCluster}, for {@code @WithCluster(image = ...)}. The brokers talk
 * to each other in a network of Docker, which cannot be cut. The engine must publish its ports on this machine.
 */
public final class LinkedContainers implements LinkedBrokers {
    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration INTERVAL = Duration.ofMillis(100);

    private final DockerClient docker = DockerClientFactory.instance().client();
    private final Network network = Network.newNetwork();
    private final List<Node> nodes;

    private LinkedContainers(int count, Map<String, String> settings, String image) {
        var name = DockerImageName.parse(image).asCompatibleSubstituteFor("apache/kafka");
        nodes = IntStream.rangeClosed(1, count).mapToObj(id -> new Node(name, id)).toList();
        for (var node : nodes) {
            var all = settingsOf(node.id, count);
            all.putAll(settings);
            all.forEach((key, value) -> node.withEnv(ContainerCluster.variable(key), value));
            node.withNetwork(network).withNetworkAliases(host(node.id)).withStartupTimeout(START_TIMEOUT)
                .withCreateContainerCmdModifier(command -> command.withHostName(host(node.id)));
        }
    }

    /** Starts containers from this image. The other parameters are those of {@link LinkedCluster#inThisJvm}. */
    public static LinkedCluster cluster(int count, int port, Map<String, String> settings, String image) {
        return LinkedCluster.start(new LinkedContainers(count, settings, image), port);
    }

    private static Map<String, String> settingsOf(int id, int count) {
        var voters = IntStream.rangeClosed(1, count).mapToObj(each -> each + "@" + host(each) + ":9094");
        var majority = "" + (count / 2 + 1);
        return new HashMap<>(Map.of(
            "node.id", "" + id,
            "controller.quorum.voters", voters.collect(Collectors.joining(",")),
            "broker.heartbeat.interval.ms", "500",                  // tests have a short broker.session.timeout.ms
            "default.replication.factor", "" + count,
            "min.insync.replicas", majority,
            "offsets.topic.replication.factor", "" + count,
            "transaction.state.log.replication.factor", "" + count,
            "transaction.state.log.min.isr", majority));
    }

    private static String host(int id) {
        return "broker-" + id;
    }

    @Override
    public void start(List<Integer> advertisedPorts) {
        nodes.forEach(node -> node.advertisedPort = advertisedPorts.get(node.id - 1));
        Startables.deepStart(nodes).join();
        nodes.forEach(Node::findPort);
        nodes.forEach(Node::awaitAnswer);
    }

    @Override
    public int port(int brokerId) {
        return node(brokerId).port;
    }

    @Override
    public String bootstrapServers() {
        return nodes.stream().map(Node::getBootstrapServers).collect(Collectors.joining(","));
    }

    @Override
    public List<Integer> brokerIds() {
        return nodes.stream().map(node -> node.id).toList();
    }

    @Override
    public Path dataOf(int brokerId) {
        return new ContainerCluster(docker, node(brokerId)).dataOf(brokerId);
    }

    @Override
    public void kill(int brokerId) {
        if (port(brokerId) != 0) {
            node(brokerId).port = 0;
            resume(brokerId);
            new ContainerCluster(docker, node(brokerId)).kill(brokerId);
        }
    }

    @Override
    public void stop(int brokerId) {
        resume(brokerId);
        new ContainerCluster(docker, node(brokerId)).stop(brokerId);
        node(brokerId).port = 0;
    }

    @Override
    public void restart(int brokerId) {
        stop(brokerId);
        docker.startContainerCmd(node(brokerId).getContainerId()).exec();
        node(brokerId).findPort();
        var working = nodes.stream().filter(node -> node.port != 0 && !node.isPaused).toList();
        if (working.size() > nodes.size() / 2) {
            working.forEach(Node::awaitAnswer);
        }
    }

    @Override
    public void pause(int brokerId) {
        docker.pauseContainerCmd(node(brokerId).getContainerId()).exec();
        node(brokerId).isPaused = true;
    }

    @Override
    public void resume(int brokerId) {
        if (node(brokerId).isPaused) {
            docker.unpauseContainerCmd(node(brokerId).getContainerId()).exec();
            node(brokerId).isPaused = false;
        }
    }

    @Override
    public void close() {
        brokerIds().forEach(this::resume);
        nodes.forEach(Node::close);
        network.close();
    }

    private Node node(int brokerId) {
        return nodes.get(brokerId - 1);
    }

    private static final class Node extends KafkaContainer {
        private final int id;
        private volatile int port;                      // 0 while it is down
        private int advertisedPort;
        private boolean isPaused;

        Node(DockerImageName image, int id) {
            super(image);
            this.id = id;
        }

        /** Testcontainers lets the broker advertise what this returns. */
        @Override
        public String getBootstrapServers() {
            return "127.0.0.1:" + advertisedPort;
        }

        /** Docker chooses another port at each start, but Testcontainers remembers the first one. */
        void findPort() {
            var bindings = getCurrentContainerInfo().getNetworkSettings().getPorts().getBindings();
            port = Integer.parseInt(bindings.get(ExposedPort.tcp(ContainerCluster.KAFKA_PORT))[0].getHostPortSpec());
        }

        /** Docker accepts connections before the broker does. */
        void awaitAnswer() {
            var deadline = System.nanoTime() + START_TIMEOUT.toNanos();
            while (true) {
                try (var connection = RawConnection.to(port)) {
                    connection.ask(ApiKeys.API_VERSIONS, (short) 0, new ApiVersionsRequestData());
                    return;
                } catch (IOException e) {
                    if (deadline - System.nanoTime() < 0) {
                        throw new IllegalStateException("broker " + id + " does not answer. Its output:\n" + getLogs(), e);
                    }
                    LockSupport.parkNanos(INTERVAL.toNanos());
                }
            }
        }
    }
}
