package minibroker.directories;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Function;
import minibroker.controller.EligibleLeaders;
import minibroker.controller.LeaderElection;
import minibroker.metadata.ClusterMetadata;
import minibroker.metadata.MetadataChange;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataRecord;
import minibroker.metadata.OfflineReplicas;
import minibroker.metadata.OfflineReplicas.OfflineReplicasRecord;
import minibroker.metadata.OfflineReplicas.Replica;
import minibroker.produce.Partitions;
import minibroker.runtime.EventLoop;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the {@link OfflineReplicas} of this broker in the metadata equal to what its {@link LogPlacement} knows. The same change
 * elects other leaders. Loop thread only. Kafka: {@code BrokerLifecycleManager} reports the directory, and the controller finds
 * the replicas.
 */
public final class OfflineReport {
    private static final Logger LOG = LoggerFactory.getLogger(OfflineReport.class);
    private static final long RETRY_MS = 500;

    private final EventLoop loop;
    private final ClusterMetadata metadata;
    private final DataDirectories directories;
    private final LogPlacement placement;
    private final BiPredicate<MetadataImage, String> uncleanAllowed;
    private boolean isDue;                                      // a report will be decided on

    /** @param uncleanAllowed whether a topic may have an unclean leader election */
    public OfflineReport(EventLoop loop, ClusterMetadata metadata, DataDirectories directories, LogPlacement placement,
            BiPredicate<MetadataImage, String> uncleanAllowed) {
        this.loop = loop;
        this.metadata = metadata;
        this.directories = directories;
        this.placement = placement;
        this.uncleanAllowed = uncleanAllowed;
    }

    /**
     * Reports what a start has found, and from then on each failure. Call this before any log is opened.
     *
     * @param then is called when the metadata has the report, so that this broker can register
     */
    public void start(Partitions partitions, Runnable then) throws IOException {
        placement.findLogs();
        placement.onOfflineChanged(failed -> {
            failed.forEach(partitions::directoryFailed);
            reportSoon();
        });
        if (directories.areMissingLost() || directories.areMissingRemoved() && placement.offline().isEmpty()) {
            untilCommitted(this::lostReplicas, () -> continueWithoutMissing(then));
        } else {
            untilCommitted(this::offlineReplicas, () -> {
                warn();
                then.run();
            });
        }
    }

    /** If the broker is killed before this, the next start finds the same directories missing, and reports them again. */
    private void continueWithoutMissing(Runnable then) {
        try {
            placement.forgetOffline();
            directories.forgetMissing();
        } catch (IOException e) {
            LOG.error("the list of the data directories cannot be written, trying again: {}", e.toString());
            loop.schedule(RETRY_MS, () -> continueWithoutMissing(then));
            return;
        }
        then.run();
    }

    /** Waits for the end of this turn, because the listeners of the metadata may still be running. */
    private void reportSoon() {
        if (!isDue) {
            isDue = true;
            loop.submit(() -> untilCommitted(image -> {
                isDue = false;
                return offlineReplicas(image);
            }, this::warn));
        }
    }

    private void warn() {
        if (directories.isAnyMissing()) {
            LOG.error("{} replicas of this broker are offline. {}", placement.offline().size(), directories.advice());
        }
    }

    private List<MetadataRecord> offlineReplicas(MetadataImage image) {
        var replicas = placement.offline().stream().map(each -> new Replica(each.topicId(), each.partition())).toList();
        return withElections(image, replicas, List.of());
    }

    /** The replicas will begin empty, so they must not count as in sync. */
    private List<MetadataRecord> lostReplicas(MetadataImage image) {
        return withElections(image, List.of(), placement.offline().stream().flatMap(each -> image.partition(each).stream())
                .flatMap(now -> EligibleLeaders.afterLoss(image, now, metadata.nodeId()).stream()).toList());
    }

    private List<MetadataRecord> withElections(MetadataImage image, List<Replica> offline, List<MetadataRecord> outOfSync) {
        var records = new ArrayList<MetadataRecord>(outOfSync);
        if (!OfflineReplicas.in(image).of(metadata.nodeId()).equals(new LinkedHashSet<>(offline))) {
            records.add(new OfflineReplicasRecord(metadata.nodeId(), offline));
        }
        return records.isEmpty() ? records : LeaderElection.after(records, image, topic -> uncleanAllowed.test(image, topic));
    }

    private void untilCommitted(Function<MetadataImage, List<MetadataRecord>> decide, Runnable then) {
        metadata.change(image -> new MetadataChange(decide.apply(image), error -> {
            if (error == Errors.NONE) {
                then.run();
            } else {
                loop.schedule(RETRY_MS, () -> untilCommitted(decide, then));
            }
        }));
    }
}
