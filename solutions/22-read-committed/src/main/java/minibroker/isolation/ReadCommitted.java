package minibroker.isolation;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import minibroker.fetch.FetchAnnotator;
import minibroker.fetch.FetchRequestView;
import minibroker.fetch.FetchRole;
import minibroker.log.DerivedState;
import minibroker.log.DerivedStateFactory;
import minibroker.metadata.PartitionListener;
import minibroker.runtime.Storage;
import minibroker.transaction.TransactionHistory;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives each log of a broker its {@link IsolationState}, and tells read-committed consumers which transactions in a response are
 * aborted. Loop thread only.
 */
public final class ReadCommitted implements DerivedStateFactory, FetchAnnotator, PartitionListener {
    private static final Logger LOG = LoggerFactory.getLogger(ReadCommitted.class);

    private final Map<TopicIdPartition, IsolationState> states = new LinkedHashMap<>();
    private final Set<TopicIdPartition> reported = new LinkedHashSet<>();      // their disk errors are in the broker's log
    private final TransactionHistory history;

    /** Repairs logs with their own files alone. */
    public ReadCommitted() {
        this(new TransactionHistory(List.of(), false));
    }

    public ReadCommitted(TransactionHistory history) {
        this.history = history;
    }

    @Override
    public List<DerivedState> create(TopicIdPartition partition, Storage storage, String directory) {
        var state = new IsolationState(storage, directory, history);
        states.put(partition, state);
        return List.of(state);
    }

    @Override
    public void gone(TopicIdPartition partition) {
        states.remove(partition);
        reported.remove(partition);
    }

    @Override
    public void annotate(FetchRequestView request, PartitionData answer) {
        if (request.role() == FetchRole.CONSUMER_COMMITTED && answer.records().sizeInBytes() > 0) {
            try {
                answer.setAbortedTransactions(abortedIn(request, answer.records().sizeInBytes()));
            } catch (IOException e) {
                refuse(request.partition(), answer, e);
            }
        }
    }

    private List<FetchResponseData.AbortedTransaction> abortedIn(FetchRequestView request, int bytes) throws IOException {
        return states.get(request.partition()).abortedIn(request.fetchOffset(), request.endOffset(), bytes).stream()
                .map(aborted -> new FetchResponseData.AbortedTransaction()
                        .setProducerId(aborted.producerId()).setFirstOffset(aborted.firstOffset()))
                .toList();
    }

    /** Sends an error in place of the records, because without the list, the consumer would deliver aborted ones. */
    private void refuse(TopicIdPartition partition, PartitionData answer, IOException failure) {
        if (reported.add(partition)) {                         // consumers try again all the time
            LOG.error("Cannot read the aborted transactions of {}, so read_committed consumers wait. If a {} file is damaged or "
                    + "missing, restart the broker: it writes the file again. {}", partition, AbortFile.SUFFIX,
                    failure.toString());
        }
        answer.setErrorCode(Errors.KAFKA_STORAGE_ERROR.code()).setRecords(MemoryRecords.EMPTY);
    }
}
