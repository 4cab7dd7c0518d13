package minibroker.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import minibroker.fetch.FetchRequestView;
import minibroker.fetch.FetchRole;
import minibroker.log.PartitionLog;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;

/** Fetches from a log with read_committed, and skips aborted records as Kafka's consumer does. */
record FetchingConsumer(PartitionLog log, ReadCommitted isolation) {
    record Delivered(long offset, int key) {}

    PartitionData fetch(long offset, int maxBytes) {
        var end = log.offsets().lastStableOffset();
        var answer = new PartitionData().setRecords(read(offset, maxBytes, end));
        isolation.annotate(new FetchRequestView(log.partition(), FetchRole.CONSUMER_COMMITTED, -1, offset, -1, -1, end), answer);
        return answer;
    }

    List<Delivered> readFrom(long offset, int bytesPerFetch) {
        var delivered = new ArrayList<Delivered>();
        for (long position = offset, before = -1; position > before; ) {
            before = position;
            var answer = fetch(position, bytesPerFetch);
            assertThat(answer.errorCode()).isZero();
            var listed = new ArrayList<>(answer.abortedTransactions());
            for (var batch : ((MemoryRecords) answer.records()).batches()) {
                var begun = listed.stream()
                        .filter(each -> each.producerId() == batch.producerId() && each.firstOffset() <= batch.lastOffset())
                        .toList();
                if (isMarker(batch, ControlRecordType.ABORT)) {
                    listed.removeAll(begun);
                } else if (!batch.isControlBatch() && begun.isEmpty()) {
                    batch.forEach(record -> delivered.add(new Delivered(record.offset(), record.key().get())));
                }
                position = batch.nextOffset();
            }
        }
        return delivered;
    }

    /** Returns all batches of the log, whatever their transactions are. */
    List<RecordBatch> allBatches() {
        var batches = new ArrayList<RecordBatch>();
        for (long position = log.offsets().logStartOffset(), before = -1; position > before; ) {
            before = position;
            for (var batch : read(position, 1 << 20, log.offsets().logEndOffset()).batches()) {
                batches.add(batch);
                position = batch.nextOffset();
            }
        }
        return batches;
    }

    static boolean isMarker(RecordBatch batch, ControlRecordType type) {
        return batch.isControlBatch() && batch.countOrNull() > 0
                && ControlRecordType.parse(batch.iterator().next().key()) == type;
    }

    private MemoryRecords read(long offset, int maxBytes, long endOffset) {
        try {
            var slice = log.read(offset, maxBytes, true, endOffset);
            if (slice.isEmpty()) {
                return MemoryRecords.EMPTY;
            }
            var bytes = ByteBuffer.allocate(slice.get().size());
            slice.get().file().read(bytes, slice.get().position());
            slice.get().file().release();
            return MemoryRecords.readableRecords(bytes.flip());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
