package brokerfromscratch.testkit;

import java.util.Map;

/** Starts a kind of cluster that is in another module, such as mini-broker/cluster-containers. {@link java.util.ServiceLoader} finds it. */
public interface ClusterFactory {
    /** Starts a cluster, like {@link ClusterKind#start}. */
    Cluster start(Map<String, String> settings);
}
