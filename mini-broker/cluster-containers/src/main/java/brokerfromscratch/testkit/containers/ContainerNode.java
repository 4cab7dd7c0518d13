package brokerfromscratch.testkit.containers;

import brokerfromscratch.brokers.Node;
import brokerfromscratch.brokers.NodeSettings;
import brokerfromscratch.testkit.RawConnection;
import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.model.ExposedPort;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.opentest4j.TestAbortedException;
import org.testcontainers.containers.Network;
import org.testcontainers.kafka.KafkaContainer;
import org.testcontainers.lifecycle.Startables;
import org.testcontainers.utility.DockerImageName;

/** Apache Kafka in a container, which is removed when the cluster is closed, or when this JVM ends. */
final class ContainerNode implements Node {
    private static final int CLIENT_PORT = 9092;                        // inside the container, like the next one
    private static final int QUORUM_PORT = 9094;
    private static final int STOP_TIMEOUT_S = 20;
    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration INTERVAL = Duration.ofMillis(100);

    private final DockerClient docker;
    private final KafkaContainer container;
    private final Network network;
    private final int id;
    private final int count;
    private final IntFunction<NodeSettings> settings;
    private CompletableFuture<?> firstStart;                            // null before it
    private volatile boolean isRunning;
    private volatile int port;                                          // 0 until Docker has chosen it
    private volatile int advertisedPort;
    private boolean isPaused;

    /** @param count the number of nodes in the network */
    ContainerNode(DockerClient docker, String image, Network network, int id, int count, IntFunction<NodeSettings> settings) {
        this.docker = docker;
        this.network = network;
        this.id = id;
        this.count = count;
        this.settings = settings;
        this.container = new KafkaContainer(DockerImageName.parse(image).asCompatibleSubstituteFor("apache/kafka")) {
            /** Testcontainers lets the broker advertise what this returns. */
            @Override
            public String getBootstrapServers() {
                return "127.0.0.1:" + advertisedPort;
            }
        };
    }

    /** Returns the environment variable for a setting, as in KIP-975: {@code log.dirs} is {@code KAFKA_LOG_DIRS}. */
    static String variable(String key) {
        return "KAFKA_" + key.replace("_", "__").replace("-", "___").replace('.', '_').toUpperCase(Locale.ROOT);
    }

    private static String host(int id) {
        return "broker-" + id;
    }

    @Override
    public void launch() {
        if (firstStart == null) {
            configure(settings.apply(0));
            firstStart = Startables.deepStart(container);
        } else {
            docker.startContainerCmd(container.getContainerId()).exec();
            findPort();
        }
        isRunning = true;
    }

    /** Without a link, the port on this machine must be fixed, because Docker would choose a new one at each start. */
    private void configure(NodeSettings own) {
        advertisedPort = own.advertisedPort();
        if (advertisedPort == own.port()) {
            container.setPortBindings(List.of(advertisedPort + ":" + CLIENT_PORT));
        }
        own.inContainer(count, voter -> host(voter) + ":" + QUORUM_PORT).toMap()
            .forEach((key, value) -> container.withEnv(variable(key), value));
        container.withNetwork(network).withNetworkAliases(host(id)).withStartupTimeout(START_TIMEOUT)
            .withCreateContainerCmdModifier(command -> command.withHostName(host(id)));
    }

    /** Testcontainers remembers only the port of the first start. */
    private void findPort() {
        var bindings = container.getCurrentContainerInfo().getNetworkSettings().getPorts().getBindings();
        port = Integer.parseInt(bindings.get(ExposedPort.tcp(CLIENT_PORT))[0].getHostPortSpec());
    }

    /** Asks the broker, because Docker accepts connections before the broker does. */
    @Override
    public void awaitReady() {
        if (port == 0) {
            firstStart.join();
            findPort();
        }
        var deadline = System.nanoTime() + START_TIMEOUT.toNanos();
        while (true) {
            try (var connection = RawConnection.to(port)) {
                connection.ask(ApiKeys.API_VERSIONS, (short) 0, new ApiVersionsRequestData());
                return;
            } catch (IOException e) {
                if (deadline - System.nanoTime() < 0) {
                    throw new IllegalStateException("broker " + id + " does not answer. Its output:\n" + container.getLogs(), e);
                }
                LockSupport.parkNanos(INTERVAL.toNanos());
            }
        }
    }

    @Override
    public boolean isRunning() {
        return isRunning;
    }

    @Override
    public int port() {
        return port;
    }

    /** Skips the test, because the files are in the container and belong to another user. */
    @Override
    public Path data() {
        throw new TestAbortedException("not checked: the data of a broker in a container cannot be read from outside");
    }

    @Override
    public void kill() {
        resume();
        if (container.isRunning()) {
            docker.killContainerCmd(container.getContainerId()).exec();
        }
        awaitEnd();
    }

    /** Sends SIGTERM to Kafka's own process, because the container's first process is a shell that does not forward it. */
    @Override
    public void stop() throws IOException, InterruptedException {
        resume();
        if (container.isRunning()) {
            container.execInContainer("sh", "-c", "kill -TERM $(pidof java)");
        }
        awaitEnd();
    }

    /** Marks the node as down, even if its container has ended by itself before. */
    private void awaitEnd() {
        if (isRunning) {
            docker.waitContainerCmd(container.getContainerId()).start().awaitStatusCode(STOP_TIMEOUT_S, TimeUnit.SECONDS);
        }
        isRunning = false;
        port = 0;
    }

    @Override
    public void pause() {
        docker.pauseContainerCmd(container.getContainerId()).exec();
        isPaused = true;
    }

    @Override
    public void resume() {
        if (isPaused) {
            docker.unpauseContainerCmd(container.getContainerId()).exec();
            isPaused = false;
        }
    }

    /** A first start that is still going on would leave a container behind. The last node also removes the network. */
    @Override
    public void remove() {
        if (firstStart != null) {
            firstStart.exceptionally(failure -> null).join();
        }
        resume();
        container.close();
        if (id == count) {
            network.close();
        }
    }

    @Override
    public List<String> lastWords(int most) {
        var lines = container.getLogs().lines().toList();
        return lines.subList(Math.max(0, lines.size() - most), lines.size());
    }

    /** The image's start script starts two JVMs, one after the other. That takes 12 s on 2 idle cores, and 40 s on busy ones. */
    @Override
    public Duration longestCleanRestart() {
        return Duration.ofMinutes(1);
    }
}
