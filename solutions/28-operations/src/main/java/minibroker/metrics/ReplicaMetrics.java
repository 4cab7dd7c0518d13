package minibroker.metrics;

import java.util.List;
import java.util.function.Predicate;
import minibroker.log.PartitionLog;
import minibroker.metadata.ClusterMetadata;
import minibroker.metadata.MetadataRecord.PartitionRecord;
import minibroker.produce.Partitions;
import minibroker.reassignment.Reassignments;
import org.apache.kafka.common.TopicIdPartition;

/**
 * The gauges of the replicas on this broker. Only the leader of a partition reports on its in-sync replicas, so a sum over all
 * brokers counts each partition once. Loop thread only. Kafka: {@code ReplicaManager}, {@code Partition}, {@code UnifiedLog}.
 */
public final class ReplicaMetrics {
    private static final String OF_BROKER = "kafka.server:type=ReplicaManager,name=";
    private static final String OF_PARTITION = "kafka.cluster:type=Partition,name=";
    private static final String OF_LOG = "kafka.log:type=Log,name=";

    private final ClusterMetadata metadata;
    private final Partitions partitions;
    private final Predicate<TopicIdPartition> hasLateTransaction;

    /** A replica whose log is open. */
    private record Replica(PartitionLog log, PartitionRecord state, boolean isLeader, Reassignments moves) {
        /** The replicas that a move is adding do not count, or each planned move would look like a failure (KIP-352). */
        int replicationFactor() {
            return state.replicas().size() - moves.adding(state).size();
        }

        boolean isUnderReplicated() {
            return isLeader && state.isr().size() < replicationFactor();
        }

        boolean isUnderMinIsr() {
            return isLeader && state.isr().size() < minIsr();
        }

        boolean isAtMinIsr() {
            return isLeader && state.isr().size() == minIsr();
        }

        private int minIsr() {
            return Math.min(log.settings().minInSyncReplicas(), state.replicas().size());
        }
    }

    public ReplicaMetrics(ClusterMetadata metadata, Partitions partitions, Predicate<TopicIdPartition> hasLateTransaction) {
        this.metadata = metadata;
        this.partitions = partitions;
        this.hasLateTransaction = hasLateTransaction;
    }

    public void addTo(Metrics.Copy copy) {
        var image = metadata.image();
        var moves = Reassignments.in(image);
        var replicas = partitions.all().stream().filter(each -> each.log() != null)
                .map(each -> new Replica(each.log(), image.partition(each.partition()).orElseThrow(), each.leading(), moves))
                .toList();
        copy.gauge(OF_BROKER + "PartitionCount", partitions.all().size());
        copy.gauge(OF_BROKER + "OfflineReplicaCount", (int) partitions.all().stream().filter(this::isOffline).count());
        copy.gauge(OF_BROKER + "LeaderCount", count(replicas, Replica::isLeader));
        copy.gauge(OF_BROKER + "UnderReplicatedPartitions", count(replicas, Replica::isUnderReplicated));
        copy.gauge(OF_BROKER + "UnderMinIsrPartitionCount", count(replicas, Replica::isUnderMinIsr));
        copy.gauge(OF_BROKER + "AtMinIsrPartitionCount", count(replicas, Replica::isAtMinIsr));
        copy.gauge(OF_BROKER + "ReassigningPartitions", count(replicas, each -> each.isLeader() && moves.isMoving(each.state())));
        copy.gauge(OF_BROKER + "PartitionsWithLateTransactionsCount",
                count(replicas, each -> each.isLeader() && hasLateTransaction.test(each.log().partition())));
        replicas.forEach(each -> add(copy, each));
    }

    /** Returns true if the disk of a replica is full, or if its directory has failed. */
    private boolean isOffline(Partitions.Hosted replica) {
        return partitions.offline().contains(replica.partition()) || partitions.logs().isOffline(replica.partition());
    }

    private static void add(Metrics.Copy copy, Replica replica) {
        var keys = ",topic=" + replica.log().partition().topic() + ",partition=" + replica.state().partition();
        var offsets = replica.log().offsets();
        copy.gauge(OF_LOG + "Size" + keys, replica.log().sizeBytes());
        copy.gauge(OF_LOG + "LogStartOffset" + keys, offsets.logStartOffset());
        copy.gauge(OF_LOG + "LogEndOffset" + keys, offsets.logEndOffset());
        copy.gauge(OF_PARTITION + "LastStableOffsetLag" + keys, offsets.highWatermark() - offsets.lastStableOffset());
        copy.gauge(OF_PARTITION + "ReplicasCount" + keys, replica.isLeader() ? replica.replicationFactor() : 0);
        copy.gauge(OF_PARTITION + "InSyncReplicasCount" + keys, replica.isLeader() ? replica.state().isr().size() : 0);
        copy.gauge(OF_PARTITION + "UnderReplicated" + keys, replica.isUnderReplicated() ? 1 : 0);
        copy.gauge(OF_PARTITION + "UnderMinIsr" + keys, replica.isUnderMinIsr() ? 1 : 0);
        copy.gauge(OF_PARTITION + "AtMinIsr" + keys, replica.isAtMinIsr() ? 1 : 0);
    }

    private static int count(List<Replica> replicas, Predicate<Replica> condition) {
        return (int) replicas.stream().filter(condition).count();
    }
}
