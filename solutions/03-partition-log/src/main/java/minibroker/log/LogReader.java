package minibroker.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import minibroker.record.BatchHeader;
import minibroker.record.BatchRecords;
import minibroker.record.BatchValidator;
import minibroker.record.BatchValidator.Verdict;
import minibroker.record.MalformedBatchException;
import minibroker.record.Record;

/**
 * Reads the records of a log between two offsets. Each call reads only some of them, so a long log does not block the event
 * loop:
 *
 * <pre>{@code
 *   void loadSome() throws IOException {
 *       if (reader.read(1 << 20, this::replay)) {
 *           loop.submit(this::loadSome);             // other events come first
 *       } else {
 *           loaded();
 *       }
 *   }
 * }</pre>
 *
 * <p>Between two calls, the log may grow, be compacted, or lose its oldest segments. Missing offsets are skipped. The caller
 * must stop reading when the log is deleted or closed.
 *
 * <p>Memory: the bytes of one call, and a few decompressed records. Event-loop thread only. Kafka: {@code CoordinatorLoaderImpl}.
 */
public final class LogReader {
    /** The limit for a decompressed record: half of what all batches of a producer use together ({@code buffer.memory}). */
    private static final int MAX_RECORD_BYTES = 16 << 20;

    /** Receives the batches in order, including control batches and batches without records. */
    @FunctionalInterface
    public interface BatchVisitor {
        /** @param records can be iterated once, during this call; each one is decoded when the iteration reaches it */
        void visit(BatchHeader header, Iterable<Record> records) throws IOException;
    }

    private final PartitionLog log;
    private final long endOffset;
    private long nextOffset;

    /**
     * Creates a reader. Nothing is read yet.
     *
     * @param fromOffset the first offset to read; if it is inside a batch, all records of that batch are read
     * @param endOffset  exclusive: a batch that contains this offset or a later one is not read
     */
    public LogReader(PartitionLog log, long fromOffset, long endOffset) {
        this.log = log;
        this.nextOffset = fromOffset;
        this.endOffset = endOffset;
    }

    /** Returns the first offset after the last batch that was read. */
    public long nextOffset() {
        return nextOffset;
    }

    /**
     * Passes the next batches to the visitor: at least one, if there is one.
     *
     * @param maxBytes approximate number of bytes to read; a single larger batch is still read completely
     * @return false if there is nothing left to read
     * @throws IOException if the disk fails, or if a batch is damaged; the message contains the offset. The next call starts with
     *     the same batch
     */
    public boolean read(int maxBytes, BatchVisitor visitor) throws IOException {
        var slice = nextOffset < endOffset ? log.read(nextOffset, maxBytes, true, endOffset) : null;
        if (slice == null || slice.isEmpty()) {
            return false;
        }
        visitBatches(slice.get().readAndRelease(slice.get().size()), visitor);
        return nextOffset < endOffset;
    }

    /** The last batch may be incomplete because of the limit. Then the next call starts with it. */
    private void visitBatches(ByteBuffer bytes, BatchVisitor visitor) throws IOException {
        var position = 0;
        while (position < bytes.limit()) {
            var finding = BatchValidator.inspect(bytes, position, bytes.limit());
            if (finding.verdict() == Verdict.TORN && position > 0) {
                return;
            }
            if (!finding.isWhole()) {
                throw new IOException("%s cannot be read at offset %d: %s".formatted(log, nextOffset, finding.text()));
            }
            position += visit(bytes, position, visitor);
        }
    }

    private int visit(ByteBuffer bytes, int position, BatchVisitor visitor) throws IOException {
        var header = BatchHeader.read(bytes, position);
        try {
            if (header.codec() != 0) {
                // Searching for no record decompresses all of them, and throws if that would block the loop.
                BatchRecords.find(bytes, position, _ -> false);
            }
            try (var records = BatchRecords.open(bytes, position, MAX_RECORD_BYTES)) {
                visitor.visit(header, records);
            }
        } catch (MalformedBatchException e) {
            throw new IOException("%s cannot be read at offset %d: %s".formatted(log, nextOffset, e.getMessage()), e);
        }
        nextOffset = header.nextOffset();
        return header.sizeInBytes();
    }
}
