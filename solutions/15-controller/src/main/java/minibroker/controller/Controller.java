package minibroker.controller;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import minibroker.metadata.ClusterMetadata;
import minibroker.metadata.MetadataChange;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataRecord;
import minibroker.metadata.MetadataRecord.BrokerRegistrationChangeRecord;
import minibroker.runtime.EventLoop;
import minibroker.runtime.Settings;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches over the cluster on the one broker that is the controller. Twice a second it compares what is with what should be:
 *
 * <pre>
 *   a broker was not heard for broker.session.timeout.ms,
 *   or for three seconds and has closed its connection,
 *   or is known to be gone                               ──▶ fenced, and LeaderElection.after
 *   a partition has no leader, but could have one        ──▶ LeaderElection.after
 *   every five minutes                                   ──▶ preferred leaders
 * </pre>
 *
 * <p>It keeps no state of its own, so a new controller simply continues. Loop thread only. Kafka: {@code QuorumController}.
 */
public final class Controller {
    private static final Logger LOG = LoggerFactory.getLogger(Controller.class);
    private static final long CHECK_INTERVAL_MS = 500;

    /** The quorum that elects the controller. */
    public interface Quorum {
        /** Returns true if this broker is the controller, and its image is current. */
        boolean isController();

        /**
         * Returns how long the controller has not heard from a broker, in milliseconds. Only called on the controller. A broker
         * that is known to be gone, because it refuses connections, counts as silent for ever.
         */
        long silentMs(int brokerId);

        /** Returns false if a broker has closed its connection to the controller. It may open the next one soon. */
        boolean isConnected(int brokerId);

        /** Returns the reason for fencing a broker, for the log. */
        default String whyFenced(int brokerId) {
            return "it was not heard for " + silentMs(brokerId) + " ms";
        }

        /** Calls {@code listener} when a broker may have to be fenced before its timeout. */
        default void onSuspicion(Runnable listener) {}
    }

    private final EventLoop loop;
    private final ClusterMetadata metadata;
    private final Quorum quorum;
    private final Settings settings;
    private final BiPredicate<MetadataImage, String> uncleanAllowed;
    private boolean deciding;

    /** @param uncleanAllowed whether a topic may have an unclean leader election */
    public Controller(EventLoop loop, ClusterMetadata metadata, Quorum quorum, Settings settings,
            BiPredicate<MetadataImage, String> uncleanAllowed) {
        this.loop = loop;
        this.metadata = metadata;
        this.quorum = quorum;
        this.settings = settings;
        this.uncleanAllowed = uncleanAllowed;
    }

    /** Begins to watch. On a broker that is not the controller, this does nothing until it becomes the controller. */
    public void start() {
        quorum.onSuspicion(() -> metadata.change(image -> new MetadataChange(decide(image), error -> {})));
        loop.schedule(CHECK_INTERVAL_MS, this::check);
        if (settings.get(ControllerSettings.AUTO_LEADER_REBALANCE_ENABLE)) {
            loop.schedule(rebalanceIntervalMs(), this::rebalance);
        }
    }

    private long rebalanceIntervalMs() {
        return 1_000 * settings.get(ControllerSettings.LEADER_IMBALANCE_CHECK_INTERVAL_SECONDS);
    }

    private void check() {
        loop.schedule(CHECK_INTERVAL_MS, this::check);
        if (quorum.isController() && !deciding) {
            deciding = true;
            metadata.change(image -> new MetadataChange(decide(image), this::decided));
        }
    }

    private void decided(Errors error) {
        deciding = false;
        if (error != Errors.NONE) {
            LOG.debug("the controller will decide again: {}", error);
        }
    }

    private List<MetadataRecord> decide(MetadataImage image) {
        if (!quorum.isController()) {
            return List.of();
        }
        var fenced = new ArrayList<MetadataRecord>();
        var sessions = new BrokerSessions(quorum, metadata.nodeId(), settings.get(ControllerSettings.BROKER_SESSION_TIMEOUT_MS));
        for (int id : sessions.expired(image)) {
            LOG.warn("broker {} is fenced, because {}", id, quorum.whyFenced(id));
            fenced.add(new BrokerRegistrationChangeRecord(id, image.broker(id).orElseThrow().epoch(), true));
        }
        return LeaderElection.after(fenced, image, topic -> uncleanAllowed.test(image, topic));
    }

    // ---- preferred leaders ----

    private void rebalance() {
        loop.schedule(rebalanceIntervalMs(), this::rebalance);
        if (quorum.isController()) {
            metadata.change(image -> new MetadataChange(preferredLeaders(image), error -> {}));
        }
    }

    private static List<MetadataRecord> preferredLeaders(MetadataImage image) {
        var records = new ArrayList<MetadataRecord>();
        image.topics().values().forEach(topic -> topic.partitions().values().forEach(now -> {
            var next = LeaderElection.of(image, now).preferred(now);
            if (!next.equals(now)) {
                records.add(next);
            }
        }));
        return records;
    }
}
