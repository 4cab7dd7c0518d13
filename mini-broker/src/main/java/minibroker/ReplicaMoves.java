package minibroker;

import java.io.IOException;
import minibroker.controller.Controller;
import minibroker.fetch.FetchAnnotator;
import minibroker.log.LogDirectory;
import minibroker.metadata.ClusterMetadata;
import minibroker.reassignment.FollowerThrottle;
import minibroker.reassignment.LeaderThrottle;
import minibroker.reassignment.ReassignmentHandler;
import minibroker.reassignment.ReassignmentWatch;
import minibroker.replication.FetchThrottle;
import minibroker.security.ClusterOnlyHandler;
import minibroker.wire.RequestTable;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.protocol.ApiKeys;

/** Connects the package {@link minibroker.reassignment} to a broker. It has no state, so each caller creates its own. */
record ReplicaMoves(BrokerContext context, ClusterMetadata metadata) {

    void putRequests(RequestTable table) {
        var handler = new ReassignmentHandler(context.loop(), metadata, context.config().configuration(),
                Heap.partitionLimit(context.env().storage()));
        table.put(ApiKeys.ALTER_PARTITION_REASSIGNMENTS, new ClusterOnlyHandler(AclOperation.ALTER, handler::alter))
                .put(ApiKeys.LIST_PARTITION_REASSIGNMENTS, new ClusterOnlyHandler(AclOperation.DESCRIBE, handler::list));
    }

    FetchAnnotator newLeaderThrottle() {
        return new LeaderThrottle(context.env().clock(), metadata, context.config().configuration());
    }

    FetchThrottle newFollowerThrottle() {
        return new FollowerThrottle(context.env().clock(), metadata, context.config().configuration());
    }

    /** Completes moves whenever {@code quorum} has elected this broker as the controller. */
    void watch(Controller.Quorum quorum) {
        new ReassignmentWatch(context.loop(), metadata, context.config().configuration(), quorum::isController).start();
    }

    /** Deletes the replicas that were moved away while this broker was not running. The metadata must be complete. */
    void deleteMovedAway(LogDirectory directory) throws IOException {
        directory.deleteMovedAway(name -> metadata.image().partition(name.topic(), name.partition())
                .flatMap(metadata.image()::partition).filter(now -> !now.replicas().contains(metadata.nodeId()))
                .map(now -> now.topicId()));
    }
}
