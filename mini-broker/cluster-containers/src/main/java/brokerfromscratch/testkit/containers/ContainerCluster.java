package brokerfromscratch.testkit.containers;

import brokerfromscratch.testkit.Cluster;
import com.github.dockerjava.api.DockerClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.opentest4j.TestAbortedException;
import org.testcontainers.kafka.KafkaContainer;
import org.testcontainers.utility.DockerImageName;

/**
 * One node of Apache Kafka, with id 1, in a container. The image is {@code apache/kafka}, or the one in the system property
 * {@code kafka.image}. The container is removed when the cluster is closed, or when this JVM ends.
 *
 * <p>The port on this machine is chosen here, because Docker would choose a new one at each restart.
 */
public final class ContainerCluster implements Cluster {
    private static final String IMAGE = "apache/kafka:4.4.0";
    private static final int NODE_ID = 1;
    static final int KAFKA_PORT = 9092;                         // inside the container
    private static final int STOP_TIMEOUT_S = 20;
    private static final int READY_TIMEOUT_S = 60;

    private final DockerClient docker;
    private final KafkaContainer container;

    private ContainerCluster(String image, Map<String, String> settings) {
        docker = DockerEngine.with(image);
        container = new KafkaContainer(DockerImageName.parse(image).asCompatibleSubstituteFor("apache/kafka"));
        container.setPortBindings(List.of(freePort() + ":" + KAFKA_PORT));
        settings.forEach((key, value) -> container.withEnv(variable(key), value));
    }

    /** For {@link LinkedContainers}, which ends each of its containers through this class. */
    ContainerCluster(DockerClient docker, KafkaContainer container) {
        this.docker = docker;
        this.container = container;
    }

    /**
     * Starts one node with these settings, named as in server.properties.
     *
     * @throws IllegalStateException within seconds, if there is no Docker engine or if it does not have the image
     */
    public static ContainerCluster start(Map<String, String> settings) {
        var cluster = new ContainerCluster(System.getProperty("kafka.image", IMAGE), settings);
        cluster.container.start();
        cluster.awaitServing();             // Docker's proxy accepts connections before the broker does
        return cluster;
    }

    /**
     * Returns the environment variable for a setting, as in KIP-975: {@code log.retention.ms} is
     * {@code KAFKA_LOG_RETENTION_MS}.
     */
    static String variable(String key) {
        return "KAFKA_" + key.replace("_", "__").replace("-", "___").replace('.', '_').toUpperCase(Locale.ROOT);
    }

    private static int freePort() {
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public String bootstrapServers() {
        return container.getBootstrapServers();
    }

    @Override
    public List<Integer> brokerIds() {
        return List.of(NODE_ID);
    }

    /** Skips the test, because the files are in the container and belong to another user. */
    @Override
    public Path dataOf(int brokerId) {
        throw new TestAbortedException("not checked: the data of a broker in a container cannot be read from outside");
    }

    @Override
    public void kill(int brokerId) {
        docker.killContainerCmd(container.getContainerId()).exec();
        awaitEnd();
    }

    /** Sends SIGTERM to Kafka's own process, because the container's first process is a shell that does not forward it. */
    @Override
    public void stop(int brokerId) {
        if (!container.isRunning()) {
            return;
        }
        try {
            container.execInContainer("sh", "-c", "kill -TERM $(pidof java)");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while stopping a broker", e);
        }
        awaitEnd();
    }

    private void awaitEnd() {
        docker.waitContainerCmd(container.getContainerId()).start().awaitStatusCode(STOP_TIMEOUT_S, TimeUnit.SECONDS);
    }

    @Override
    public void restart(int brokerId) {
        stop(brokerId);
        docker.startContainerCmd(container.getContainerId()).exec();
        awaitServing();
    }

    /**
     * The image's start script starts two JVMs, one after the other. That takes 12 s on 2 idle cores, and 40 s on 2 busy
     * ones.
     */
    @Override
    public Duration longestCleanRestart() {
        return Duration.ofSeconds(READY_TIMEOUT_S);
    }

    /** Waits until the node answers. Kafka's client retries by itself until its timeout. */
    private void awaitServing() {
        var timeoutMs = READY_TIMEOUT_S * 1000;
        try (var admin = Admin.create(Map.of("bootstrap.servers", bootstrapServers(), "default.api.timeout.ms", timeoutMs,
                "request.timeout.ms", 3_000, "reconnect.backoff.max.ms", 200))) {
            admin.describeCluster().nodes().get(timeoutMs, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new IllegalStateException("the broker did not answer in time. Its output:\n" + lastWords(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for a broker", e);
        }
    }

    @Override
    public String lastWords() {
        return container.getLogs();
    }

    @Override
    public void close() {
        container.close();
    }
}
