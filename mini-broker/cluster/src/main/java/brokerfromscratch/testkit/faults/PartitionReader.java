package brokerfromscratch.testkit.faults;

import static brokerfromscratch.brokers.admin.DirectRequests.withoutErrors;

import brokerfromscratch.brokers.admin.DirectRequests;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.ListOffsetsRequest;

/**
 * Reads a partition as a consumer with {@code read_committed} does, but past the rules. The difference of two offsets would not
 * do, because markers of transactions and aborted records have offsets, too. Not thread-safe.
 */
final class PartitionReader {
    private static final int FETCH_VERSION = 12;                    // the last one with names of topics
    private static final int OFFSETS_VERSION = 7;
    private static final int MAX_BYTES = 1 << 20;

    private final DirectRequests brokers;
    private final TopicPartition partition;
    private final List<String> values = new ArrayList<>();
    private long position;
    private boolean hasOpenTransaction;

    PartitionReader(DirectRequests brokers, TopicPartition partition, long firstOffset) {
        this.brokers = brokers;
        this.partition = partition;
        this.position = firstOffset;
    }

    /** Reads up to the present end, and returns all values so far. */
    List<String> readOn(int leader) throws IOException {
        position = Math.max(position, logStartOffset(leader));
        var fetched = fetch(leader);
        var end = fetched.lastStableOffset();
        while (add(fetched) && position < end) {
            fetched = fetch(leader);
        }
        hasOpenTransaction = fetched.lastStableOffset() < fetched.highWatermark();
        return values;
    }

    boolean hasOpenTransaction() {
        return hasOpenTransaction;
    }

    /** Returns false if there was no batch. */
    private boolean add(PartitionData fetched) {
        var before = position;
        var aborted = new ArrayList<>(Objects.requireNonNullElse(fetched.abortedTransactions(), List.of()));
        for (var batch : FetchResponse.recordsOrFail(fetched).batches()) {
            var begun = aborted.stream()
                .filter(each -> each.producerId() == batch.producerId() && each.firstOffset() <= batch.lastOffset()).toList();
            if (batch.isControlBatch()) {
                aborted.removeAll(begun);
            } else if (begun.isEmpty() || !batch.isTransactional()) {
                addValues(batch);
            }
            position = batch.nextOffset();
        }
        return position > before;
    }

    private void addValues(RecordBatch batch) {
        for (var record : batch) {
            if (record.offset() >= position) {
                values.add(record.hasValue() ? StandardCharsets.UTF_8.decode(record.value()).toString() : null);
            }
        }
    }

    private PartitionData fetch(int leader) throws IOException {
        var wanted = new FetchPartition().setPartition(partition.partition()).setFetchOffset(position)
            .setPartitionMaxBytes(MAX_BYTES);
        var request = new FetchRequestData().setIsolationLevel(IsolationLevel.READ_COMMITTED.id())
            .setTopics(List.of(new FetchTopic().setTopic(partition.topic()).setPartitions(List.of(wanted))));
        var response = (FetchResponseData) withoutErrors(brokers.ask(leader, FETCH_VERSION, request));
        return response.responses().get(0).partitions().get(0);
    }

    private long logStartOffset(int leader) throws IOException {
        var wanted = new ListOffsetsPartition().setPartitionIndex(partition.partition())
            .setTimestamp(ListOffsetsRequest.EARLIEST_TIMESTAMP);
        var request = new ListOffsetsRequestData().setReplicaId(ListOffsetsRequest.CONSUMER_REPLICA_ID)
            .setTopics(List.of(new ListOffsetsTopic().setName(partition.topic()).setPartitions(List.of(wanted))));
        var response = (ListOffsetsResponseData) withoutErrors(brokers.ask(leader, OFFSETS_VERSION, request));
        return response.topics().get(0).partitions().get(0).offset();
    }
}
