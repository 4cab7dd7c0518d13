package brokerfromscratch.checks.cluster;

import brokerfromscratch.checks.TransactionRequests;
import brokerfromscratch.testkit.SimClient;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.requests.FetchResponse;

/** Reads one partition in virtual time, and skips aborted records in the way of a read-committed consumer. */
final class CommittedReader {
    private static final short FETCH_VERSION = 12;
    private static final int MAX_BYTES = 1_000;                // so that responses begin and end inside of transactions

    final List<String> values = new ArrayList<>();

    private final SimClient client;
    private final TopicPartition partition;
    private long offset;
    private long highWatermark = -1;

    /** Call this in an event of the client's machine. */
    CommittedReader(SimClient client, TopicPartition partition) {
        this(client, partition, 0);
    }

    CommittedReader(SimClient client, TopicPartition partition, long firstOffset) {
        this.offset = firstOffset;
        this.client = client;
        this.partition = partition;
        fetch();
    }

    /** Returns true if everything is read, which also shows that no transaction is open. */
    boolean isAtEnd() {
        return offset == highWatermark;
    }

    private void fetch() {
        var wanted = new FetchPartition().setPartition(partition.partition()).setFetchOffset(offset)
                .setPartitionMaxBytes(MAX_BYTES);
        var request = new FetchRequestData().setIsolationLevel(IsolationLevel.READ_COMMITTED.id()).setMinBytes(1)
                .setMaxWaitMs(2_000)
                .setTopics(List.of(new FetchTopic().setTopic(partition.topic()).setPartitions(List.of(wanted))));
        client.askUntil(ApiKeys.FETCH, FETCH_VERSION, request, FetchResponse.class::cast,
                response -> TransactionRequests.errorOf(response) == Errors.NONE, response -> {
                    read(response.data().responses().get(0).partitions().get(0));
                    fetch();
                });
    }

    private void read(PartitionData answer) {
        highWatermark = answer.highWatermark();
        var aborted = new ArrayList<>(answer.abortedTransactions());
        for (var batch : FetchResponse.recordsOrFail(answer).batches()) {
            var begun = aborted.stream()
                    .filter(each -> each.producerId() == batch.producerId() && each.firstOffset() <= batch.lastOffset()).toList();
            for (var record : batch) {
                if (batch.isControlBatch() && ControlRecordType.parse(record.key()) == ControlRecordType.ABORT) {
                    aborted.removeAll(begun);
                } else if (!batch.isControlBatch() && begun.isEmpty()) {
                    values.add(StandardCharsets.UTF_8.decode(record.value()).toString());
                }
            }
            offset = batch.nextOffset();
        }
    }
}
