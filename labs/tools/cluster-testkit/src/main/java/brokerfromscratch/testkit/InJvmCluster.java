package brokerfromscratch.testkit;

import brokerfromscratch.brokers.BrokerCluster;
import brokerfromscratch.brokers.ClusterPlan;
import java.util.Map;

/** A short name for {@link ClusterKind#IN_JVM}: one mini-broker, with id 1, in a thread of this JVM. */
public final class InJvmCluster extends BrokerCluster {
    private InJvmCluster(ClusterPlan plan) {
        super(plan.start());
    }

    /** Starts one broker with these settings of server.properties. */
    public static InJvmCluster start(Map<String, String> settings) {
        return new InJvmCluster(ClusterKind.IN_JVM.plan().with(settings));
    }
}
