package minibroker.isolation;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import minibroker.fetch.FetchAnnotator;
import minibroker.fetch.FetchRequestView;
import minibroker.fetch.FetchRole;
import minibroker.log.DerivedState;
import minibroker.log.DerivedStateFactory;
import minibroker.log.LogDirectory;
import minibroker.metadata.PartitionListener;
import minibroker.runtime.Storage;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;

/**
 * Gives each log of a broker its {@link IsolationState}, and tells read-committed consumers which transactions in a response are
 * aborted. Loop thread only.
 */
public final class ReadCommitted implements DerivedStateFactory, FetchAnnotator, PartitionListener {
    private final Map<TopicIdPartition, IsolationState> states = new LinkedHashMap<>();
    private LogDirectory logs;

    /** Sets the data directory, which needs this object for its logs and is therefore opened later. */
    public void begin(LogDirectory opened) {
        logs = opened;
    }

    @Override
    public List<DerivedState> create(TopicIdPartition partition, Storage storage, String directory) {
        var state = new IsolationState(storage, directory, () -> logs == null ? Optional.empty() : logs.log(partition));
        states.put(partition, state);
        return List.of(state);
    }

    @Override
    public void gone(TopicIdPartition partition) {
        states.remove(partition);
    }

    @Override
    public void annotate(FetchRequestView request, PartitionData answer) {
        if (request.role() == FetchRole.CONSUMER_COMMITTED && answer.records().sizeInBytes() > 0) {
            answer.setAbortedTransactions(states.get(request.partition())
                    .abortedIn(request.fetchOffset(), request.endOffset(), answer.records().sizeInBytes())
                    .map(range -> new FetchResponseData.AbortedTransaction()
                            .setProducerId(range.producerId()).setFirstOffset(range.firstOffset()))
                    .toList());
        }
    }
}
