package minibroker.share;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import minibroker.log.AbortedTransaction;
import minibroker.log.PartitionLog;
import minibroker.record.BatchFormat;
import minibroker.record.BatchHeader;
import minibroker.record.BatchValidator;
import minibroker.segment.DamagedFileException;
import minibroker.segment.SegmentSlice;
import minibroker.share.ShareState.Span;

/**
 * Finds the batches for one fetch in one log, and acquires their records. It reads only headers, so the batches still go from the
 * file to the socket. They are sent completely, and the client skips the records that it has not acquired.
 *
 * <p>Offsets with nothing to deliver are archived on the way: those that compaction has removed, the markers of transactions,
 * and, for a group that reads only committed records, aborted batches.
 */
final class ShareReader {
    private static final int CHUNK_BYTES = 4096;

    /**
     * How much a fetch may still take.
     *
     * @param isExact  false if it wants the rest of the batch in which it reaches {@code records}
     * @param isUnused true if it has no records yet. Then it takes the first batch even if that has more than {@code bytes}
     */
    record Room(int records, boolean isExact, int bytes, boolean isUnused) {
        static final Room NONE = new Room(0, true, 0, false);

        Room after(Delivery taken) {
            return new Room(records - taken.records(), isExact, Math.max(0, bytes - taken.batches().size()), false);
        }
    }

    /** Acquired records, and the batches that contain them. The receiver must release the file. */
    record Delivery(List<RecordRange> ranges, SegmentSlice batches) {
        int records() {
            return (int) ranges.stream().mapToLong(RecordRange::size).sum();
        }
    }

    private final PartitionLog log;
    private final InFlightRecords records;
    private final Span span;
    private final boolean hidesAborted;
    private final BiConsumer<Long, Long> onGap;
    private final ByteBuffer chunk = ByteBuffer.allocate(CHUNK_BYTES).limit(0);
    private long chunkPosition;
    private List<AbortedTransaction> aborted;                       // without those whose markers were read; null until needed

    /** @param onGap is called with the first offset and the end of each gap between batches */
    ShareReader(PartitionLog log, InFlightRecords records, Span span, boolean hidesAborted, BiConsumer<Long, Long> onGap) {
        this.log = log;
        this.records = records;
        this.span = span;
        this.hidesAborted = hidesAborted;
        this.onGap = onGap;
    }

    /** Call this once. After an exception, some records may have the lock. */
    Optional<Delivery> acquire(Lock lock, Room room, long upToOffset) throws IOException {
        var slice = log.read(span.first(), room.bytes(), room.isUnused(), upToOffset);
        if (slice.isEmpty()) {
            return Optional.empty();
        }
        try (var _ = slice.get().file()) {
            return acquire(slice.get(), lock, room);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private Optional<Delivery> acquire(SegmentSlice slice, Lock lock, Room room) throws IOException {
        var acquired = new ArrayList<RecordRange>();
        var left = room.records();
        var offset = span.first();
        long from = 0;
        long to = 0;
        for (var position = slice.position(); left > 0 && offset < span.end();) {
            var batch = headerAt(slice, position).orElse(null);
            if (batch == null) {
                break;
            }
            if (offset < batch.baseOffset()) {
                onGap.accept(offset, batch.baseOffset());
            }
            records.skip(offset, isHidden(batch) ? batch.nextOffset() : batch.baseOffset());
            var end = Math.min(batch.nextOffset(), span.end());
            var first = Math.max(batch.baseOffset(), span.first());
            for (var range : records.acquire(lock, first, end, room.isExact() ? left : Integer.MAX_VALUE)) {
                from = acquired.isEmpty() ? position : from;
                to = position + batch.sizeInBytes();
                left -= (int) range.size();
                acquired.add(range);
            }
            offset = batch.nextOffset();
            position += batch.sizeInBytes();
        }
        return acquired.isEmpty() ? Optional.empty() : Optional.of(
                new Delivery(RecordRange.joined(acquired), new SegmentSlice(slice.file().retain(), from, (int) (to - from))));
    }

    /** Returns the header at this position; empty if the slice does not have all of that batch. */
    private Optional<BatchHeader> headerAt(SegmentSlice slice, long position) throws IOException {
        var bytesLeft = slice.position() + slice.size() - position;
        if (bytesLeft < BatchFormat.HEADER_BYTES) {
            return Optional.empty();
        }
        if (position + BatchFormat.HEADER_BYTES > chunkPosition + chunk.limit()) {
            chunkPosition = position;
            slice.file().read(chunk.clear().limit((int) Math.min(CHUNK_BYTES, bytesLeft)), position);
            chunk.flip();
        }
        var header = chunk.limit() < BatchFormat.HEADER_BYTES ? null : BatchHeader.read(chunk, (int) (position - chunkPosition));
        if (header == null || !BatchValidator.frame(header, slice.file().size() - position).isWhole()) {
            throw new DamagedFileException(slice.file().name() + " is damaged: no batch begins at position " + position);
        }
        return header.sizeInBytes() <= bytesLeft ? Optional.of(header) : Optional.empty();
    }

    /** Must see the batches in their order, because a producer's marker ends its aborted transaction. */
    private boolean isHidden(BatchHeader batch) {
        if (!hidesAborted || !batch.isTransactional()) {
            return batch.isControl();
        }
        if (aborted == null) {
            aborted = new ArrayList<>(log.abortedBetween(batch.baseOffset(), Math.max(span.end(), batch.nextOffset())));
        }
        Predicate<AbortedTransaction> includesBatch =
                each -> each.producerId() == batch.producerId() && each.firstOffset() <= batch.lastOffset();
        if (batch.isControl()) {
            aborted.removeIf(includesBatch);
        }
        return batch.isControl() || aborted.stream().anyMatch(includesBatch);
    }
}
