package minibroker;

import java.util.List;
import minibroker.epoch.EpochComparison;
import minibroker.fetch.FetchAnnotator;
import minibroker.idempotence.IdempotenceSettings;
import minibroker.idempotence.KnownProducers;
import minibroker.isolation.ReadCommitted;
import minibroker.log.DerivedStateFactory;
import minibroker.metadata.PartitionListener;
import minibroker.metrics.TopicMetrics;
import minibroker.produce.Partitions;
import minibroker.runtime.Clock;
import minibroker.runtime.Settings;
import minibroker.transaction.TransactionHistory;
import minibroker.transaction.TransactionalPartitions;

/** What the layers derive from the batches of each log. */
record LogStates(KnownProducers producers, EpochComparison epochs, TransactionalPartitions transactions,
        ReadCommitted isolation, TopicMetrics traffic, TransactionHistory history) {
    static LogStates of(Clock clock, Settings settings, TransactionHistory history) {
        var expirationMs = settings.get(IdempotenceSettings.PRODUCER_ID_EXPIRATION_MS);
        return new LogStates(new KnownProducers(clock, expirationMs, Heap.shareBytes()), new EpochComparison(),
                new TransactionalPartitions(), new ReadCommitted(history), new TopicMetrics(clock), history);
    }

    DerivedStateFactory forEachLog() {
        return producers.and(epochs).and(transactions).and(isolation).and(traffic);
    }

    /** Sets what could not be created before the states. */
    void begin(Partitions partitions) {
        epochs.begin(partitions);
        transactions.begin(partitions);
    }

    List<PartitionListener> listeners() {
        return List.of(producers, epochs, transactions, isolation, traffic);
    }

    FetchAnnotator fetchAnnotator() {
        return epochs.andThen(isolation);
    }
}
