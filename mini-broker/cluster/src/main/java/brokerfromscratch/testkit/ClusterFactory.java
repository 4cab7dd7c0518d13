package brokerfromscratch.testkit;

import brokerfromscratch.brokers.ClusterPlan;
import java.util.Map;

/** Starts the clusters of {@code ClusterKind.TESTCONTAINERS}. A {@code ServiceLoader} finds it, usually in cluster-containers. */
public interface ClusterFactory {
    /** Starts a cluster with these settings of server.properties. */
    Cluster start(Map<String, String> settings);

    /** Returns the plan of such a cluster. Only a check that changes the plan needs it, for example to add links. */
    default ClusterPlan plan() {
        throw new UnsupportedOperationException(getClass().getName() + " does not implement plan(), which this check needs");
    }
}
