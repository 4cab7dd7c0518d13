package comparison;

import java.util.Map;
import minibroker.testing.Clusters;
import minibroker.testing.TestCluster;

/** Starts what {@code @WithCluster} starts. The argument is the number of brokers. */
final class Ours {
    private static TestCluster cluster;

    private Ours() {}

    public static void main(String[] arguments) throws Exception {
        FirstRecord.measure(() -> {
            cluster = Clusters.start(Integer.parseInt(arguments[0]), Map.of());
            cluster.createTopic(FirstRecord.TOPIC, 1);
            return cluster.bootstrapServers();
        });
        cluster.close();
    }
}
