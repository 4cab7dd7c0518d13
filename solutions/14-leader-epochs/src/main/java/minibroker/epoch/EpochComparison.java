package minibroker.epoch;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import minibroker.epoch.LeaderEpochs.EpochEnd;
import minibroker.fetch.FetchAnnotator;
import minibroker.fetch.FetchRequestView;
import minibroker.fetch.FetchRole;
import minibroker.log.DerivedState;
import minibroker.log.DerivedStateFactory;
import minibroker.log.StateSnapshots;
import minibroker.metadata.PartitionListener;
import minibroker.produce.Partitions;
import minibroker.runtime.Storage;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.message.FetchResponseData.EpochEndOffset;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;

/**
 * The leader's part: compares the log of a follower with its own, with each Fetch request.
 *
 * <pre>
 *   follower                                           leader
 *   Fetch from 105, my last epoch is 2 ──────────────▶ has epoch 1 until 100, then epoch 3: the logs differ
 *   truncates to 100 ◀──────── diverging: epoch 1 ends at 100
 *   Fetch from 100, my last epoch is 1 ──────────────▶ equal: records
 * </pre>
 *
 * <p>{@link EpochTruncation} is the follower's part. If several epochs differ, this takes several rounds, and each removes at
 * least one. Kafka: {@code Partition.readRecords} (KIP-595). Loop thread only.
 */
public final class EpochComparison implements DerivedStateFactory, FetchAnnotator, PartitionListener {
    private final Map<TopicIdPartition, LeaderEpochState> states = new LinkedHashMap<>();
    private Partitions partitions;

    /** Sets the partitions, which need this object for their logs and are therefore created later. */
    public void begin(Partitions hosted) {
        partitions = hosted;
    }

    @Override
    public List<DerivedState> create(TopicIdPartition partition, Storage storage, String directory) {
        var created = new LeaderEpochState(new StateSnapshots(storage, directory, LeaderEpochState.FILE_SUFFIX));
        states.put(partition, created);
        return List.of(created);
    }

    @Override
    public void gone(TopicIdPartition partition) {
        states.remove(partition);
    }

    /** Returns the epochs in the log of a partition on this broker. */
    LeaderEpochs of(TopicIdPartition partition) {
        return states.get(partition).epochs();
    }

    /** Returns true if the client has records that are not in our log, or is a follower that is too far behind to continue. */
    @Override
    public boolean parted(FetchRequestView request) {
        var logStartOffset = partitions.find(request.partition()).orElseThrow().log().offsets().logStartOffset();
        return compare(request).isPresent() || request.role() == FetchRole.FOLLOWER && request.fetchOffset() < logStartOffset;
    }

    /** Adds the point of divergence. A follower that is too far behind sees the start of our log in every response. */
    @Override
    public void annotate(FetchRequestView request, PartitionData answer) {
        compare(request).ifPresent(end ->
                answer.setDivergingEpoch(new EpochEndOffset().setEpoch(end.epoch()).setEndOffset(end.endOffset())));
    }

    private Optional<EpochEnd> compare(FetchRequestView request) {
        var state = states.get(request.partition());
        var ours = request.role() == FetchRole.FOLLOWER ? state.earliestEpochs() : state.epochs();
        var logEndOffset = partitions.find(request.partition()).orElseThrow().log().offsets().logEndOffset();
        if (request.lastFetchedEpoch() >= 0) {
            return diverging(ours, logEndOffset, request.lastFetchedEpoch(), request.fetchOffset());
        }
        // a consumer that does not want to be compared, or a follower without records, whose log may begin after the end of ours
        return request.role() == FetchRole.FOLLOWER && request.fetchOffset() > logEndOffset
                ? Optional.of(ours.endOf(request.lastFetchedEpoch(), logEndOffset)) : Optional.empty();
    }

    /**
     * Compares a follower's log with ours. The result is empty if we have all of its records. Otherwise it is our last epoch that
     * is not larger than {@code lastEpoch}, and where it ends in our log.
     *
     * @param ours        the epochs in our log, which ends at {@code logEndOffset}
     * @param lastEpoch   the epoch of the follower's last record
     * @param fetchOffset the end of the follower's log
     */
    // tag::diverging[]
    static Optional<EpochEnd> diverging(LeaderEpochs ours, long logEndOffset, int lastEpoch, long fetchOffset) {
        // lesson::step2[todo="do we have the follower's last record?"]
        var end = ours.endOf(lastEpoch, logEndOffset);
        var hasAll = end.epoch() == lastEpoch && end.endOffset() >= fetchOffset;
        return hasAll ? Optional.empty() : Optional.of(end);
        // end::step2
    }
    // end::diverging[]
}
