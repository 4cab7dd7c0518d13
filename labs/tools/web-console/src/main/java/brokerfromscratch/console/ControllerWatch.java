package brokerfromscratch.console;

import java.time.Duration;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/** Asks the quorum for its leader. {@code describeCluster} would not do: with a quorum, it names any broker as the controller. */
final class ControllerWatch implements AutoCloseable {
    private static final int TIMEOUT_MS = 1_000;
    private static final long FORGET_AFTER_MS = 4_000;

    /** @param epoch null if the cluster has no quorum */
    record Controller(int id, Long epoch) {}

    private final Admin admin;
    private final Events events;
    private long answeredMs;
    private volatile Controller latest;

    ControllerWatch(Clients clients, Events events) {
        this.admin = clients.admin(TIMEOUT_MS);
        this.events = events;
    }

    /** Returns null if no controller answers. */
    Controller latest() {
        return latest;
    }

    void look() throws InterruptedException {
        try {
            var found = ask();
            if (isOlder(found)) {
                return;
            }
            answeredMs = Events.nowMs();
            if (found != null && !found.equals(latest)) {
                events.add("Node " + found.id() + " is the controller"
                    + (found.epoch() == null ? "." : ", elected in epoch " + found.epoch() + "."));
            }
            latest = found;
        } catch (ExecutionException e) {
            if (latest != null && Events.nowMs() - answeredMs > FORGET_AFTER_MS) {
                events.add("No controller answers. Without one, no partition gets a new leader.");
                latest = null;
            }
        }
    }

    /** A node that returns from a pause names its old controller for a moment. A new small broker has the old id, and goes on. */
    private boolean isOlder(Controller found) {
        if (found == null || found.epoch() == null || latest == null || latest.epoch() == null) {
            return false;
        }
        return found.epoch() < latest.epoch() && Events.nowMs() - answeredMs <= FORGET_AFTER_MS;
    }

    private Controller ask() throws ExecutionException, InterruptedException {
        try {
            var quorum = admin.describeMetadataQuorum().quorumInfo().get();
            if (quorum.leaderId() < 0) {                             // the small broker answers during an election, too
                return null;
            }
            var isElected = quorum.leaderEpoch() > 0;                // a single mini-broker needs no election
            return new Controller(quorum.leaderId(), isElected ? quorum.leaderEpoch() : null);
        } catch (ExecutionException e) {
            if (!(e.getCause() instanceof UnsupportedVersionException)) {
                throw e;
            }
            var nodes = admin.describeCluster().nodes().get();       // with ZooKeeper, each of our brokers would name itself
            return nodes.size() == 1 ? new Controller(nodes.iterator().next().id(), null) : null;
        }
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
    }
}
