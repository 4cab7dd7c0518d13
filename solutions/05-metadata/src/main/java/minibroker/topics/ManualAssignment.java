package minibroker.topics;

import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import minibroker.metadata.MetadataImage;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableReplicaAssignment;
import org.apache.kafka.common.protocol.Errors;

/** Checks replicas that the client has chosen itself. The order of the checks and the messages are Kafka's. */
public final class ManualAssignment {
    private ManualAssignment() {}

    /** Returns the replicas of partitions 0, 1, 2 and so on. */
    static List<List<Integer>> ofNewTopic(MetadataImage image, List<CreatableReplicaAssignment> assignments) {
        var byPartition = new TreeMap<Integer, List<Integer>>();
        var replicationFactor = assignments.get(0).brokerIds().size();
        for (var assignment : assignments) {
            if (byPartition.containsKey(assignment.partitionIndex())) {
                throw invalid("Found multiple manual partition assignments for partition " + assignment.partitionIndex());
            }
            byPartition.put(assignment.partitionIndex(), checked(image, assignment.brokerIds(), replicationFactor));
        }
        if (byPartition.firstKey() != 0 || byPartition.lastKey() != byPartition.size() - 1) {
            throw invalid("partitions should be a consecutive 0-based integer sequence");
        }
        return List.copyOf(byPartition.values());
    }

    /** Returns {@code replicas}, or throws an ApiException if a partition cannot have them. */
    public static List<Integer> checked(MetadataImage image, List<Integer> replicas, int replicationFactor) {
        if (replicas.isEmpty()) {
            throw invalid("The manual partition assignment includes an empty replica list.");
        }
        var seen = new TreeSet<Integer>();
        for (var broker : replicas.stream().sorted().toList()) {
            if (image.broker(broker).isEmpty()) {
                throw invalid("The manual partition assignment includes broker " + broker
                        + ", but no such broker is registered.");
            }
            if (!seen.add(broker)) {
                throw invalid("The manual partition assignment includes the broker " + broker + " more than once.");
            }
        }
        if (replicas.size() != replicationFactor) {
            throw invalid(("The manual partition assignment includes a partition with %d replica(s), but this is not consistent "
                    + "with previous partitions, which have %d replica(s).").formatted(replicas.size(), replicationFactor));
        }
        return replicas;
    }

    private static ApiException invalid(String message) {
        return Errors.INVALID_REPLICA_ASSIGNMENT.exception(message);
    }
}
