package minibroker.reassignment;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import minibroker.metadata.MetadataImage;
import minibroker.topics.ReplicaPlacer;

/**
 * Spreads the replicas of each new partition over as many racks as possible, so that the partition survives the loss of one.
 *
 * <pre>
 *   rack a: 1 2    rack b: 3
 *
 *   without racks   p0 [1,2]   p1 [2,3]   p2 [3,1]          p0 is lost with rack a
 *   with racks      p0 [1,3]   p1 [2,3]   p2 [3,1]          the same leaders; 3 has more replicas than the others
 * </pre>
 *
 * <p>Brokers without a {@code broker.rack} count as one rack. Kafka: {@code StripedReplicaPlacer}.
 *
 * @param withoutRacks chooses the leaders, and all replicas if there is only one rack
 */
public record RackAwarePlacer(ReplicaPlacer withoutRacks, Supplier<MetadataImage> image) implements ReplicaPlacer {

    @Override
    public List<List<Integer>> place(List<Integer> brokers, int partitions, int replicationFactor) {
        var placed = withoutRacks.place(brokers, partitions, replicationFactor);
        if (brokers.stream().map(this::rackOf).distinct().count() == 1) {
            return placed;
        }
        var followerCounts = new TreeMap<Integer, Integer>();
        var spread = new ArrayList<List<Integer>>();
        placed.forEach(replicas -> spread.add(replicasLedBy(replicas.get(0), brokers, replicationFactor, followerCounts)));
        return spread;
    }

    /** Each follower comes from a rack with the fewest replicas so far. Among those, it is the broker with the least work. */
    private List<Integer> replicasLedBy(int leader, List<Integer> brokers, int count, Map<Integer, Integer> followerCounts) {
        var replicas = new ArrayList<>(List.of(leader));
        var candidates = new ArrayList<>(brokers);
        Collections.rotate(candidates, -brokers.indexOf(leader));          // of equal ones, the next after the leader is chosen
        candidates.remove(0);
        var bestFirst = Comparator.<Integer>comparingLong(broker -> countInRackOf(broker, replicas))
                .thenComparingInt(broker -> followerCounts.getOrDefault(broker, 0));
        while (replicas.size() < count) {
            var follower = Collections.min(candidates, bestFirst);
            candidates.remove(follower);
            replicas.add(follower);
            followerCounts.merge(follower, 1, Integer::sum);
        }
        return replicas;
    }

    private long countInRackOf(int broker, List<Integer> replicas) {
        return replicas.stream().map(this::rackOf).filter(rackOf(broker)::equals).count();
    }

    private String rackOf(int broker) {
        return image.get().broker(broker).map(MetadataImage.Broker::rack).orElse("");
    }
}
