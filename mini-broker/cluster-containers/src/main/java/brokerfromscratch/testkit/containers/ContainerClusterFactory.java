package brokerfromscratch.testkit.containers;

import brokerfromscratch.testkit.Cluster;
import brokerfromscratch.testkit.ClusterFactory;
import java.util.Map;

/** The service that {@code ClusterKind.TESTCONTAINERS} loads. */
public final class ContainerClusterFactory implements ClusterFactory {
    @Override
    public Cluster start(Map<String, String> settings) {
        return ContainerCluster.start(settings);
    }
}
