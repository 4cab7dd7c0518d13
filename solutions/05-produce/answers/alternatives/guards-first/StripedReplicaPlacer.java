package minibroker.produce;

import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import minibroker.topics.ReplicaPlacer;

/**
 * Chooses brokers for new partitions: in turn, from a random broker on, so that leaders and replicas spread evenly.
 *
 * <pre>
 *   brokers 1 2 3, replication factor 2, first broker 2:    p0 [2,3]   p1 [3,1]   p2 [1,2]   p3 [2,3] …
 * </pre>
 *
 * Simplified: racks play no part; Kafka's class of the same name spreads the replicas over them.
 */
public final class StripedReplicaPlacer implements ReplicaPlacer {
    private final RandomGenerator random;

    public StripedReplicaPlacer(RandomGenerator random) {
        this.random = random;
    }

    @Override
    public List<List<Integer>> place(List<Integer> brokers, int partitions, int replicationFactor) {
        return spread(brokers, random.nextInt(brokers.size()), partitions, replicationFactor);
    }

    /**
     * @param first index into {@code brokers} of the one that leads partition 0
     */
    static List<List<Integer>> spread(List<Integer> brokers, int first, int partitions, int replicationFactor) {
        var all = new ArrayList<List<Integer>>();
        for (int p = 0; p < partitions; p++) {
            var replicas = new ArrayList<Integer>();
            for (int r = 0; r < replicationFactor; r++) {
                replicas.add(brokers.get((first + p + r) % brokers.size()));
            }
            all.add(replicas);
        }
        return all;
    }
}
