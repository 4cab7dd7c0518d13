package minibroker;

import java.util.concurrent.TimeUnit;
import minibroker.metrics.ClusterMetrics;
import minibroker.metrics.LoopMetrics;
import minibroker.metrics.ReplicaMetrics;
import minibroker.produce.Partitions;
import minibroker.replication.ReplicaFetchers;
import minibroker.transaction.TransactionSettings;

/** Connects the metrics to the layers of one broker. Any class with the {@link BrokerContext} can add one in the same way. */
final class BrokerMetrics {
    /** As in Kafka, the coordinator has this long to abort a transaction that has timed out. */
    private static final long LATE_TRANSACTION_MARGIN_MS = TimeUnit.MINUTES.toMillis(5);

    private BrokerMetrics() {}

    static void connect(BrokerContext context, Coordination coordination, Partitions partitions, ReplicaFetchers fetchers,
            LogStates states) {
        var metrics = context.metrics();
        var metadata = coordination.membership().metadata();
        var lateMs = context.settings().get(TransactionSettings.MAX_TIMEOUT_MS) + LATE_TRANSACTION_MARGIN_MS;

        ClusterMetrics.addTo(metrics, metadata, coordination::isController);
        metrics.add(new ReplicaMetrics(metadata, partitions, partition ->
                states.transactions().hasTransactionIdleSince(partition, context.env().clock().wallMs() - lateMs))::addTo);
        metrics.add(states.traffic()::addTo);
        metrics.add(context.security().connections()::addTo);
        metrics.add(new LoopMetrics(context.env())::addTo);
        metrics.gauge("kafka.server:type=ReplicaFetcherManager,name=MaxLag,clientId=Replica", fetchers::maxLag);
        metrics.gauge("kafka.log:type=LogManager,name=OfflineLogDirectoryCount", () -> directoriesWithErrors(partitions));
    }

    /** Counts what DescribeLogDirs shows with an error: also a full disk, although only some of its partitions are offline. */
    private static long directoriesWithErrors(Partitions partitions) {
        var logs = partitions.logs();
        return logs.offlineDirectories().size() + partitions.offline().stream().map(logs::locationOf).distinct().count();
    }
}
