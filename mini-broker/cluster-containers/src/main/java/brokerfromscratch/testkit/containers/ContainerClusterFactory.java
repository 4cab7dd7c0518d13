package brokerfromscratch.testkit.containers;

import brokerfromscratch.brokers.ClusterPlan;
import brokerfromscratch.testkit.ClusterFactory;
import brokerfromscratch.testkit.faults.LinkedCluster;
import com.github.dockerjava.api.DockerClient;
import java.util.Map;
import org.testcontainers.containers.Network;

/**
 * Plans clusters of Apache Kafka in containers. The brokers talk to each other in a network of Docker, which cannot be cut. The
 * engine must publish its ports on this machine.
 *
 * <p>A restart takes 12 to 40 s, so a producer that must survive several needs a long {@code delivery.timeout.ms}.
 */
public final class ContainerClusterFactory implements ClusterFactory {
    private static final String IMAGE = "apache/kafka:4.4.0";

    /**
     * Plans the one node of {@code ClusterKind.TESTCONTAINERS}. The system property {@code kafka.image} can name another image.
     *
     * @throws IllegalStateException within seconds, if there is no Docker engine or if it does not have the image
     */
    @Override
    public ClusterPlan plan() {
        var image = System.getProperty("kafka.image", IMAGE);
        return plan(DockerEngine.with(image), image, 1);
    }

    /** Starts the cluster of {@code @WithCluster(image = ...)}. The rest is as in {@link LinkedCluster#inThisJvm}. */
    public static LinkedCluster linked(int count, int port, Map<String, String> settings, String image) {
        var oftenEnough = Map.of("broker.heartbeat.interval.ms", "500");        // tests have a short broker.session.timeout.ms
        var plan = plan(DockerEngine.client(), image, count);
        return LinkedCluster.start(plan.with(oftenEnough).with(settings), port);
    }

    private static ClusterPlan plan(DockerClient docker, String image, int count) {
        var network = Network.newNetwork();
        return new ClusterPlan(count, (id, folder, settings) -> new ContainerNode(docker, image, network, id, count, settings))
            .withQuorum();
    }
}
