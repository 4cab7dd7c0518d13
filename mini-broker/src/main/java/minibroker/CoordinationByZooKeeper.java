package minibroker;

import minibroker.produce.Partitions;
import minibroker.zookeeper.ZooKeeperConfig;
import minibroker.zookeeper.ZooKeeperCoordination;

/** Any number of brokers whose metadata is in Apache ZooKeeper. Each has a session there, and one of them is the controller. */
final class CoordinationByZooKeeper implements Coordination {
    private final Listeners listeners;
    private final ZooKeeperCoordination zooKeeper;
    private final Membership membership;

    CoordinationByZooKeeper(BrokerContext context, Listeners listeners, ZooKeeperConfig servers) {
        this.listeners = listeners;
        this.zooKeeper = new ZooKeeperCoordination(context.env(), context.loop(), servers, context.config().nodeId(),
                context.logs(), MetadataRecords.codec());
        this.membership = new Membership(context, listeners, zooKeeper.journal());
        zooKeeper.beforeRegistering(membership::requireOwnDirectory);       // a copy must not take the node even for a moment
    }

    @Override
    public Membership membership() {
        return membership;
    }

    /** The node {@code /metadata} has the id from its creation on. */
    @Override
    public void agreeOnClusterId(Runnable then) {
        then.run();
    }

    @Override
    public void watchCluster(Partitions partitions) {
        zooKeeper.start(membership.metadata(), listeners.advertised(), membership::mayLoseRecords);
        membership.watchCluster(zooKeeper, partitions);
    }

    @Override
    public boolean isController() {
        return zooKeeper.isController();
    }

    @Override
    public boolean hasContact() {
        return zooKeeper.hasContact();
    }

    @Override
    public void leave(Runnable then) {
        membership.leave(() -> zooKeeper.stop(then));
    }
}
