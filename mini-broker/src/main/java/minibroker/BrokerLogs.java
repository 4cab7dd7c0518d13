package minibroker;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import minibroker.compaction.CleanerSettings;
import minibroker.compaction.LogCleaner;
import minibroker.directories.AlterReplicaLogDirsHandler;
import minibroker.directories.DataDirectories;
import minibroker.directories.DirectorySurvey;
import minibroker.directories.LogPlacement;
import minibroker.directories.OfflineReport;
import minibroker.log.LogDirectory;
import minibroker.log.LogDirectorySettings;
import minibroker.log.Logs;
import minibroker.metadata.ClusterMetadata;
import minibroker.metadata.DeletedTopics;
import minibroker.metadata.MetadataRecord.ClusterIdRecord;
import minibroker.produce.Partitions;
import minibroker.replication.CompactedReplicas;
import minibroker.runtime.Environment;
import minibroker.runtime.EventLoop;
import minibroker.runtime.Storage;
import minibroker.security.ClusterOnlyHandler;
import minibroker.wire.RequestTable;
import minibroker.zookeeper.DirectoryOwner;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.protocol.ApiKeys;

/** Connects the data directories of a broker with its other layers. The methods are in the order of a start. Loop thread only. */
final class BrokerLogs {
    private static final String NOT_KNOWN_YET = "";             // the cluster's id: other brokers may have one already

    private final BrokerContext context;
    private final DataDirectories directories;
    private final ClusterMetadata metadata;
    private final LogPlacement placement;
    private final OfflineReport report;
    private final CompactedReplicas compacted;
    private final Map<LogDirectory, LogCleaner> cleaners = new LinkedHashMap<>();

    /** Opens the data directories, but no log yet. Each log will know its producers, leader epochs and transactions. */
    static DataDirectories lock(Environment env, List<Storage> storages, EventLoop loop, BrokerConfig config, LogStates states)
            throws IOException {
        var isInCluster = config.mostBrokers() > 1;
        var survey = new DirectorySurvey(storages, config.lostDirectoryIds(), isInCluster);
        var ofMain = LogDirectorySettings.from(config.settings(), config.nodeId(), isInCluster ? NOT_KNOWN_YET : null);
        var ofOthers = LogDirectorySettings.from(config.settings(), config.nodeId(), NOT_KNOWN_YET);
        var main = env.with(survey.main());
        main.storage().createDirectory("");
        DirectoryOwner.require(main.storage(), config.zooKeeper().isPresent());
        OldMetadata.convert(main, ofMain, MetadataRecords.codec());
        var directories = new DataDirectories(survey, LogDirectory.open(main, loop, ofMain, states.forEachLog()));
        try {
            directories.openOthers(storage -> LogDirectory.open(env.with(storage), loop, ofOthers, states.forEachLog()));
            return directories;
        } catch (IOException | RuntimeException e) {
            directories.abandon();
            throw e;
        }
    }

    /** Call this before {@link Partitions} listens to the metadata. */
    BrokerLogs(BrokerContext context, Membership membership) {
        this.context = context;
        this.directories = context.directories();
        this.metadata = membership.metadata();
        this.placement = new LogPlacement(directories, metadata);
        this.report = new OfflineReport(context.loop(), metadata, directories, placement, membership::mayLoseRecords);
        this.compacted = new CompactedReplicas(metadata, this::compactedUpTo);
        metadata.addPartitionListener(placement);
        metadata.addPartitionListener(compacted);
        directories.online().forEach(directory -> directory.onlyCopies(
                partition -> metadata.image().partition(partition).filter(now -> now.replicas().size() == 1).isPresent()));
        directories.online().forEach(directory -> directory.deletedTopics(
                id -> DeletedTopics.awaits(metadata.image(), id, metadata.nodeId())));
    }

    Logs all() {
        return placement;
    }

    CompactedReplicas compacted() {
        return compacted;
    }

    private long compactedUpTo(TopicIdPartition partition) {
        var offset = 0L;
        for (var cleaner : cleaners.values()) {                 // only one of them has this log
            offset = Math.max(offset, cleaner.compactedUpTo(partition));
        }
        return offset;
    }

    /** Each directory has a cleaner of its own, and they share the memory. */
    void startCleaners() throws IOException {
        var heapBytes = Runtime.getRuntime().maxMemory() / directories.online().size();
        directories.forEach(directory -> {
            cleaners.put(directory, new LogCleaner(context.env().with(directory.storage()), context.loop(), directory,
                    CleanerSettings.from(context.settings()), heapBytes));
            cleaners.get(directory).waitForReplicas(compacted::othersUpTo);
            cleaners.get(directory).start();
        });
    }

    /** Finds the log of each replica, and tells the cluster which of them are offline. */
    void findLogs(Partitions partitions, Runnable then) throws IOException {
        placement.onPlacedLate(partitions);
        report.start(partitions, then);
    }

    void addRequests(RequestTable table) {
        table.put(ApiKeys.ALTER_REPLICA_LOG_DIRS,
                new ClusterOnlyHandler(AclOperation.ALTER, new AlterReplicaLogDirsHandler(metadata, placement)));
    }

    /** Stores the cluster's id, and starts retention. The metadata is complete, so every log that it does not know is a stray. */
    void tidy() throws IOException {
        var clusterId = metadata.image().part(ClusterIdRecord.class).map(ClusterIdRecord::clusterId)
                .orElse(directories.main().clusterId());
        directories.forEach(directory -> {
            directory.joinCluster(clusterId);
            new ReplicaMoves(context, metadata).deleteMovedAway(directory);
            directory.moveStraysAside(placement.namesIn(directory));
        });
        directories.startPeriodicTasks(context.env().worker());
    }

    /** Writes everything to disk, and then the markers of a clean shutdown. */
    void close() throws IOException {
        try {
            directories.forEach(directory -> cleaners.get(directory).stop());
        } finally {
            directories.close();
        }
    }
}
