package brokerfromscratch.console;

import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.BufferSupplier;

/**
 * What one Fetch has returned of a partition. Both maps are by offset.
 *
 * @param endOffset the offset after its last batch, or the requested offset if it has none
 */
record Excerpt(NavigableMap<Long, Entry> entries, NavigableMap<Long, Marker> markers, long endOffset) {

    /** @param producerId null unless the record is part of a transaction */
    record Entry(int partition, long offset, long timeMs, Preview key, Preview value, Long producerId) {}

    /** The end of a producer's transaction. */
    record Marker(long producerId, boolean isAbort) {}

    /** Decodes the records from {@code fetchOffset} on. Throws a {@code KafkaException} if a batch is corrupt. */
    static Excerpt of(PartitionData fetched, long fetchOffset, BufferSupplier buffers) {
        var entries = new TreeMap<Long, Entry>();
        var markers = new TreeMap<Long, Marker>();
        var endOffset = fetchOffset;
        for (var batch : FetchResponse.recordsOrFail(fetched).batches()) {
            batch.ensureValid();
            try (var records = batch.streamingIterator(buffers)) {
                records.forEachRemaining(record -> {
                    if (batch.isControlBatch()) {
                        var isAbort = ControlRecordType.parse(record.key()) == ControlRecordType.ABORT;
                        markers.put(record.offset(), new Marker(batch.producerId(), isAbort));
                    } else if (record.offset() >= fetchOffset) {
                        entries.put(record.offset(), entry(fetched.partitionIndex(), batch, record));
                    }
                });
            }
            endOffset = Math.max(endOffset, batch.nextOffset());
        }
        return new Excerpt(entries, markers, endOffset);
    }

    long decodedBytes() {
        return entries.values().stream().flatMap(entry -> Stream.of(entry.key(), entry.value())).filter(Objects::nonNull)
            .mapToLong(Preview::bytes).sum();
    }

    private static Entry entry(int partition, RecordBatch batch, Record record) {
        return new Entry(partition, record.offset(), record.timestamp(), Preview.of(Utils.toNullableArray(record.key())),
            Preview.of(Utils.toNullableArray(record.value())), batch.isTransactional() ? batch.producerId() : null);
    }
}
