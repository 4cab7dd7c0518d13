package brokerfromscratch.testkit;

import brokerfromscratch.brokers.BrokerCluster;
import brokerfromscratch.brokers.ClusterPlan;
import java.util.Map;

/** Short names for three brokers. Each topic has three replicas, and {@code acks=all} needs two of them. */
public final class ThreeBrokerCluster extends BrokerCluster {
    private ThreeBrokerCluster(ClusterPlan plan) {
        super(plan.start());
    }

    /** Starts {@link ClusterKind#THREE_IN_JVM} with these settings of server.properties. */
    public static ThreeBrokerCluster startHere(Map<String, String> settings) {
        return new ThreeBrokerCluster(ClusterKind.THREE_IN_JVM.plan().with(settings));
    }

    /** Starts three processes of Apache Kafka instead, with the jars that {@link ApacheCluster} uses. */
    public static ThreeBrokerCluster startApache(Map<String, String> settings) {
        return new ThreeBrokerCluster(ClusterPlan.apache(THREE, ApacheCluster.classPath()).with(settings));
    }
}
