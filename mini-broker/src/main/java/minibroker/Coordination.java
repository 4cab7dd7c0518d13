package minibroker;

import java.io.IOException;
import minibroker.produce.Partitions;
import minibroker.wire.RequestTable;

/**
 * How a broker agrees with the others on the metadata and on a controller. The three forms contain everything in which the three
 * kinds of cluster differ, and {@link Membership} has the steps that they share.
 *
 * <pre>
 *                             the metadata is                the controller is                   layers
 *   CoordinationAlone         a log on the broker's disk     not needed                          05
 *   CoordinationByRaft        a log on a majority of disks   the leader of that log              15, 17, 18
 *   CoordinationByZooKeeper   the node /metadata             the owner of the node /controller   15, 16
 * </pre>
 *
 * <p>The methods are declared in the order in which a broker calls them. Those with a parameter {@code then} call it when they
 * are done. Loop thread only.
 */
sealed interface Coordination permits CoordinationAlone, CoordinationByRaft, CoordinationByZooKeeper {
    /** Returns the form that the settings ask for. */
    static Coordination open(BrokerContext context, Listeners listeners) throws IOException {
        var config = context.config();
        if (config.zooKeeper().isPresent()) {
            return new CoordinationByZooKeeper(context, listeners, config.zooKeeper().get());
        }
        if (config.quorum().isPresent()) {
            return new CoordinationByRaft(context, listeners, config.quorum().get());
        }
        return new CoordinationAlone(context, listeners);
    }

    /** Returns this broker's place in the cluster, with its view of the metadata. */
    Membership membership();

    /** Begins to talk to the nodes that store the metadata. ZooKeeper's client does that by itself, and its requests wait. */
    default void connect(Runnable then) throws IOException {
        then.run();
    }

    /** Makes sure that the broker's id belongs to this process and its data directory. Otherwise the broker ends. */
    default void claimId(Runnable then) {
        membership().claimId(then);
    }

    /** Gives up what an earlier process of this broker has led, because that process may have lost its last records. */
    default void forgetLeadership(Runnable then) {
        membership().forgetLeadership(then);
    }

    /** Finds out the id of the cluster. The first broker of a new cluster gives it one. */
    default void agreeOnClusterId(Runnable then) {
        membership().agreeOnClusterId(then);
    }

    /** Adds the requests of clients that only this form can answer. */
    default void addRequests(RequestTable table) {}

    /** Takes part in deciding who leads: as one of several brokers, and as the controller if it is elected. */
    void watchCluster(Partitions partitions);

    /** Returns true if this broker is the controller at the moment. A single broker always is. */
    boolean isController();

    /** Returns true if changes of the metadata reach this broker at the moment. */
    boolean hasContact();

    /** Lets other brokers lead the partitions of this one before it stops, so that their clients can continue immediately. */
    void leave(Runnable then);
}
