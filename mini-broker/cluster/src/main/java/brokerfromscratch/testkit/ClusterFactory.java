package brokerfromscratch.testkit;

import brokerfromscratch.brokers.ClusterPlan;
import java.util.Map;

/** Plans a cluster whose nodes are in another module: mini-broker/cluster-containers. A {@code ServiceLoader} finds it. */
public interface ClusterFactory {
    ClusterPlan plan();

    /** Starts a cluster with these settings of server.properties. */
    default Cluster start(Map<String, String> settings) {
        return plan().with(settings).start();
    }
}
