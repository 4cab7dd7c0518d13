package brokerfromscratch.testkit.faults;

import static brokerfromscratch.brokers.admin.DirectRequests.withoutErrors;

import brokerfromscratch.brokers.admin.DirectRequests;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import minibroker.testing.StoredRecord;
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
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.utils.Utils;

/**
 * Reads the committed records of a partition, past the rules. The difference of two offsets would not do, because markers of
 * transactions and aborted records have offsets, too. Nor would {@code read_committed}, which hides all records after the first
 * open transaction. Not thread-safe.
 */
final class PartitionReader {
    private static final int FETCH_VERSION = 12;                    // the last one with names of topics
    private static final int OFFSETS_VERSION = 7;
    private static final int MAX_BYTES = 1 << 20;

    private final DirectRequests brokers;
    private final TopicPartition partition;
    private final Map<Long, StoredRecord> committed = new TreeMap<>();              // by offset
    private final Map<Long, List<StoredRecord>> open = new HashMap<>();             // by producer id
    private long position;
    private boolean isReplicated;

    PartitionReader(DirectRequests brokers, TopicPartition partition, long firstOffset) {
        this.brokers = brokers;
        this.partition = partition;
        this.position = firstOffset;
    }

    /** Reads up to the present end, and returns all committed records so far. */
    List<StoredRecord> readOn(int leader) throws IOException {
        position = Math.max(position, offset(leader, ListOffsetsRequest.EARLIEST_TIMESTAMP));
        var end = logEndOffset(leader);
        var fetched = fetch(leader);
        while (add(fetched) && position < end) {
            fetched = fetch(leader);
        }
        isReplicated = fetched.highWatermark() >= end;
        return List.copyOf(committed.values());
    }

    /** Returns the ids of the producers whose last records have no marker yet. */
    Set<Long> openTransactions() {
        return open.keySet();
    }

    /** Returns false if the leader had records that cannot be read yet, as after a write with {@code acks=1}. */
    boolean isReplicated() {
        return isReplicated;
    }

    long logEndOffset(int leader) throws IOException {
        return offset(leader, ListOffsetsRequest.LATEST_TIMESTAMP);
    }

    /** Returns false if there was no batch. */
    private boolean add(PartitionData fetched) {
        var before = position;
        for (var batch : FetchResponse.recordsOrFail(fetched).batches()) {
            for (var record : batch) {
                if (record.offset() >= position) {
                    add(batch, record);
                }
            }
            position = Math.max(position, batch.nextOffset());
        }
        return position > before;
    }

    private void add(RecordBatch batch, Record record) {
        if (batch.isControlBatch()) {
            var ended = open.remove(batch.producerId());
            if (ended != null && ControlRecordType.parse(record.key()) == ControlRecordType.COMMIT) {
                ended.forEach(each -> committed.put(each.offset(), each));
            }
        } else if (batch.isTransactional()) {
            open.computeIfAbsent(batch.producerId(), id -> new ArrayList<>()).add(copyOf(record));
        } else {
            committed.put(record.offset(), copyOf(record));
        }
    }

    private StoredRecord copyOf(Record record) {
        return new StoredRecord(partition.partition(), record.offset(), record.timestamp(), Utils.toNullableArray(record.key()),
            Utils.toNullableArray(record.value()),
            Stream.of(record.headers()).map(header -> new StoredRecord.Header(header.key(), header.value())).toList());
    }

    private PartitionData fetch(int leader) throws IOException {
        var wanted = new FetchPartition().setPartition(partition.partition()).setFetchOffset(position)
            .setPartitionMaxBytes(MAX_BYTES);
        var request = new FetchRequestData()
            .setTopics(List.of(new FetchTopic().setTopic(partition.topic()).setPartitions(List.of(wanted))));
        var response = (FetchResponseData) withoutErrors(brokers.ask(leader, FETCH_VERSION, request));
        return response.responses().get(0).partitions().get(0);
    }

    /** Asks as a tool, because a consumer is not told about records after the high watermark. */
    private long offset(int leader, long timestamp) throws IOException {
        var wanted = new ListOffsetsPartition().setPartitionIndex(partition.partition()).setTimestamp(timestamp);
        var request = new ListOffsetsRequestData().setReplicaId(ListOffsetsRequest.DEBUGGING_REPLICA_ID)
            .setTopics(List.of(new ListOffsetsTopic().setName(partition.topic()).setPartitions(List.of(wanted))));
        var response = (ListOffsetsResponseData) withoutErrors(brokers.ask(leader, OFFSETS_VERSION, request));
        return response.topics().get(0).partitions().get(0).offset();
    }
}
