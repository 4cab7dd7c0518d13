package brokerfromscratch.checks.cluster;

import java.net.InetSocketAddress;
import minibroker.metadata.MetadataRecord.PartitionRecord;

/**
 * Follows the heartbeats of one consumer process, to recognise the two ways in which a replaced coordinator can mislead it.
 * FAULTS.md describes them. Heartbeats need no write, so Kafka's coordinator does the same.
 */
final class CoordinatorChanges {
    private static final int NONE = -1;

    private final SimulatedCluster cluster;
    private int askedEpoch = NONE;                                 // of the coordinator that got the last heartbeat
    private int joinedEpoch = NONE;                                // of the one that accepted this process first
    private int lostEpoch = NONE;                                  // of the newest one whose response is still missing
    private boolean hasOldAssignment;

    CoordinatorChanges(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    /** Notes the leader epoch in which the receiver of a heartbeat is the coordinator, according to its own metadata. */
    void sentTo(InetSocketAddress broker) {
        askedEpoch = cluster.nodes.stream().filter(node -> node.isReady() && node.address().equals(broker))
                .flatMap(node -> node.broker().image().topic("__consumer_offsets").flatMap(topic -> topic.partition(0))
                        .filter(partition -> partition.leader() == node.id).stream())
                .mapToInt(PartitionRecord::leaderEpoch).findAny().orElse(NONE);
    }

    void responseLost() {
        lostEpoch = Math.max(lostEpoch, askedEpoch);
    }

    void accepted(boolean withAssignment) {
        if (joinedEpoch == NONE) {
            joinedEpoch = askedEpoch;
        }
        if (withAssignment) {
            hasOldAssignment = isOlderThan(lostEpoch);
            lostEpoch = hasOldAssignment ? lostEpoch : NONE;
        }
    }

    /** Returns true if the last heartbeat went to a coordinator that was replaced before this process joined. */
    boolean isUnknownToCoordinator() {
        return isOlderThan(joinedEpoch);
    }

    /** Returns true if a response of the last coordinator was lost, and only its predecessor has repeated the assignment. */
    boolean mayLackAssignment() {
        return hasOldAssignment && askedEpoch >= lostEpoch;
    }

    private boolean isOlderThan(int epoch) {
        return askedEpoch != NONE && askedEpoch < epoch;
    }
}
