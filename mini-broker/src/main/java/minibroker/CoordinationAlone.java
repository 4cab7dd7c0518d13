package minibroker;

import java.io.IOException;
import minibroker.log.LogDirectory;
import minibroker.metadata.LocalJournal;
import minibroker.produce.Partitions;
import minibroker.runtime.Clock;
import minibroker.security.ClusterOnlyHandler;
import minibroker.topics.QuorumOfOneHandler;
import minibroker.wire.RequestTable;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.protocol.ApiKeys;

/** A single broker. It decides alone and leads all partitions, so most steps have nothing to do. */
final class CoordinationAlone implements Coordination {
    private final Clock clock;
    private final LogDirectory logs;
    private final Membership membership;

    CoordinationAlone(BrokerContext context, Listeners listeners) throws IOException {
        this.clock = context.env().clock();
        this.logs = context.logs();
        var journal = LocalJournal.open(logs, MetadataRecords.codec(), context.env(), context.loop());
        this.membership = new Membership(context, listeners, journal);
    }

    @Override
    public Membership membership() {
        return membership;
    }

    @Override
    public void claimId(Runnable then) {
        then.run();
    }

    @Override
    public void forgetLeadership(Runnable then) {
        membership.renewEpochsAfterCrash(then);
    }

    /** The data directory has the id, unless it was created for a cluster that never came up. */
    @Override
    public void agreeOnClusterId(Runnable then) {
        if (logs.clusterId().isEmpty()) {
            membership.agreeOnClusterId(then);
        } else {
            then.run();
        }
    }

    @Override
    public void addRequests(RequestTable table) {
        var journal = logs.log(LocalJournal.PARTITION).orElseThrow();
        table.put(ApiKeys.DESCRIBE_QUORUM,
                new ClusterOnlyHandler(AclOperation.DESCRIBE, new QuorumOfOneHandler(membership.metadata(), journal, clock)));
    }

    @Override
    public void watchCluster(Partitions partitions) {}

    @Override
    public boolean isController() {
        return true;
    }

    @Override
    public boolean hasContact() {
        return true;
    }

    @Override
    public void leave(Runnable then) {
        then.run();
    }
}
