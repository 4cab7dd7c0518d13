package minibroker.transaction;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import minibroker.runtime.EventLoop;
import minibroker.wire.PeerVersions;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.TransactionResult;
import org.apache.kafka.common.requests.WriteTxnMarkersRequest;
import org.apache.kafka.common.requests.WriteTxnMarkersRequest.TxnMarkerEntry;
import org.apache.kafka.common.requests.WriteTxnMarkersResponse;

/**
 * Brings the markers of a prepared transaction to the leaders of its partitions. It never gives up, because the result is
 * decided, and consumers wait for it. Loop thread only. Kafka: {@code TransactionMarkerChannelManager}.
 */
public final class MarkerSender {
    private static final long RETRY_MS = 100;

    private final EventLoop loop;
    private final Leaders leaders;
    private final MarkerWriter local;

    private record Job(StoredTransaction prepared, int coordinatorEpoch, BooleanSupplier isCoordinator, Runnable then) {
        TxnMarkerEntry markerFor(List<TopicPartition> partitions) {
            return new TxnMarkerEntry(prepared.producerId(), (short) prepared.transaction().epoch(), coordinatorEpoch,
                    TransactionResult.forId(prepared.state().isCommitted()), partitions, prepared.version());
        }
    }

    public MarkerSender(EventLoop loop, Leaders leaders, MarkerWriter local) {
        this.loop = loop;
        this.leaders = leaders;
        this.local = local;
    }

    /** Runs {@code then} in a later event, when all markers are committed. Stops if {@code isCoordinator} becomes false. */
    void send(StoredTransaction prepared, int coordinatorEpoch, BooleanSupplier isCoordinator, Runnable then) {
        send(new Job(prepared, coordinatorEpoch, isCoordinator, then), prepared.transaction().partitions());
    }

    private void send(Job job, Collection<TopicPartition> partitions) {
        if (!job.isCoordinator().getAsBoolean()) {
            return;
        }
        var byLeader = new TreeMap<Integer, List<TopicPartition>>();            // a deleted partition needs no marker
        partitions.forEach(partition -> leaders.of(partition)
                .ifPresent(leader -> byLeader.computeIfAbsent(leader, id -> new ArrayList<>()).add(partition)));
        Answers.<Integer, List<TopicPartition>>collect(byLeader.keySet(),
                (leader, whenTried) -> sendOnce(leader, job.markerFor(byLeader.get(leader)), whenTried),
                failed -> finishOrRetry(job, failed.values().stream().flatMap(List::stream).toList()));
    }

    private void finishOrRetry(Job job, List<TopicPartition> failed) {
        if (failed.isEmpty()) {
            loop.schedule(0, job.then());
        } else {
            loop.schedule(RETRY_MS, () -> send(job, failed));
        }
    }

    /** Calls {@code then} with the partitions that still need their marker. */
    private void sendOnce(int leader, TxnMarkerEntry marker, Consumer<List<TopicPartition>> then) {
        Consumer<Map<TopicPartition, Errors>> answered = errors ->
                then.accept(marker.partitions().stream().filter(partition -> !isDone(errors.get(partition))).toList());
        if (leaders.isThisBroker(leader)) {
            local.write(marker, answered);
            return;
        }
        var request = PeerVersions.build(new WriteTxnMarkersRequest.Builder(List.of(marker)));
        leaders.<WriteTxnMarkersResponse>send(leader, marker.producerId(), request, response ->
                answered.accept(response.map(all -> all.errorsByProducerId().get(marker.producerId())).orElse(Map.of())));
    }

    /** In a partition that knows a later epoch of the producer, the transaction has ended already. */
    private static boolean isDone(Errors errorOrNull) {
        return errorOrNull == Errors.NONE || errorOrNull == Errors.INVALID_PRODUCER_EPOCH;
    }
}
