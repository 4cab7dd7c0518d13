package minibroker.produce;

import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import minibroker.topics.ReplicaPlacer;

/**
 * Chooses the brokers of new partitions in turn, beginning with a random one, so that leaders and replicas are spread evenly.
 *
 * <pre>
 *   brokers 1 2 3, replication factor 2, first broker 2:    p0 [2,3]   p1 [3,1]   p2 [1,2]   p3 [2,3] …
 * </pre>
 *
 * It ignores racks; {@code RackAwarePlacer} of layer 28 adds them. Kafka's class of the same name does both.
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
     * @param first the index in {@code brokers} of the leader of partition 0
     */
    static List<List<Integer>> spread(List<Integer> brokers, int first, int partitions, int replicationFactor) {
        var placed = new ArrayList<List<Integer>>();
        for (int partition = 0; partition < partitions; partition++) {
            var replicas = new ArrayList<Integer>();
            for (int i = 0; i < replicationFactor; i++) {
                replicas.add(brokers.get((first + partition + i) % brokers.size()));
            }
            placed.add(replicas);
        }
        return placed;
    }
}
