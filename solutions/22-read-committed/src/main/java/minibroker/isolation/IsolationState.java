package minibroker.isolation;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import minibroker.log.AbortedTransaction;
import minibroker.log.PartitionLog;
import minibroker.record.BatchFormat;
import minibroker.record.BatchHeader;
import minibroker.record.TransactionMarker;
import minibroker.runtime.Storage;
import minibroker.segment.Segment;
import minibroker.transaction.TransactionalLogState;

/**
 * Keeps the {@link TransactionIndex} of one log up to date. A snapshot lists the aborted and the open transactions:
 *
 * <pre>
 *   int64 producerId │ int64 firstOffset │ int64 markerOffset, or -1 if it is open
 * </pre>
 *
 * <p><b>Invariant:</b> an aborted transaction is reported only while the log has its marker. A consumer skips the records of the
 * producer until it reads that marker, so without it, it would skip committed ones, too. Compaction removes markers, and an old
 * snapshot does not show that; therefore the log itself is checked. Loop thread only.
 */
final class IsolationState extends TransactionalLogState {
    private static final int BYTES_PER_TRANSACTION = 3 * Long.BYTES;
    private static final int RECENT_OFFSETS = 10_000;

    private final Supplier<Optional<PartitionLog>> log;
    private TransactionIndex index = new TransactionIndex();
    private long replicatedBelow;            // assumed during a replay, so that the index need not hold all that it reads

    /** @param log is empty while the log is being opened */
    IsolationState(Storage storage, String directory, Supplier<Optional<PartitionLog>> log) {
        super(storage, directory, ".aborted");
        this.log = log;
    }

    @Override
    protected void written(BatchHeader batch) {
        index.appended(batch.producerId(), batch.baseOffset());
    }

    @Override
    public void transactionEnded(BatchHeader batch, TransactionMarker marker) {
        index.ended(batch.producerId(), batch.baseOffset(), marker.isCommit());
        if (batch.baseOffset() < replicatedBelow) {
            index.lastStableOffset(batch.nextOffset());        // harmless if wrong: a lost marker is written again
        }
    }

    @Override
    public long savedUpTo(long logEndOffset) {
        replicatedBelow = logEndOffset - RECENT_OFFSETS;
        return super.savedUpTo(logEndOffset);
    }

    @Override
    public OptionalLong firstUnstableOffset(long highWatermark) {
        return OptionalLong.of(index.lastStableOffset(highWatermark));
    }

    @Override
    public List<AbortedTransaction> abortedBetween(long from, long to) {
        return aborted(from, to).filter(this::hasMarker)
                .map(range -> new AbortedTransaction(range.producerId(), range.firstOffset())).toList();
    }

    /** Returns the aborted transactions in a response that has {@code bytes} of the log between these offsets. */
    Stream<TransactionRange> abortedIn(long from, long to, int bytes) {
        return aborted(from, to).takeWhile(range -> isWithin(from, bytes, range.firstOffset())).filter(this::hasMarker);
    }

    private Stream<TransactionRange> aborted(long from, long to) {
        return index.aborted(from, to).stream().sorted(Comparator.comparingLong(TransactionRange::firstOffset));
    }

    /** A response ends with its segment at the latest. */
    private boolean isWithin(long from, int bytes, long offset) {
        var segment = segmentOf(from);
        try {
            return offset <= from
                    || offset < segment.nextOffset() && segment.positionOf(offset) - segment.positionOf(from) < bytes;
        } catch (IOException e) {
            return true;                                       // one transaction too many does no harm
        }
    }

    private boolean hasMarker(TransactionRange range) {
        var segment = segmentOf(range.markerOffset());
        var bytes = ByteBuffer.allocate(BatchFormat.HEADER_BYTES);
        try {
            var position = segment.positionOf(range.markerOffset());
            if (position != Segment.NONE) {
                segment.file().read(bytes, position);
            }
        } catch (IOException e) {
            return true;                                       // nobody can read past this place either
        }
        var found = BatchHeader.read(bytes, 0);
        return found.baseOffset() == range.markerOffset() && found.recordCount() > 0;
    }

    private Segment segmentOf(long offset) {
        var segments = log.get().orElseThrow().segments();
        var at = segments.size() - 1;
        while (at > 0 && segments.get(at - 1).nextOffset() > offset) {
            at--;
        }
        return segments.get(at);
    }

    /** Also forgets the transactions that retention and compaction have removed. */
    @Override
    protected ByteBuffer snapshot() {
        var all = aborted(0, Long.MAX_VALUE).toList();
        var kept = all.stream().filter(this::isInLog).toList();
        var open = index.open().entrySet().stream().sorted(Map.Entry.comparingByValue())
                .map(each -> new TransactionRange(each.getKey(), each.getValue(), IndexSnapshot.OPEN)).toList();
        var out = ByteBuffer.allocate((kept.size() + open.size()) * BYTES_PER_TRANSACTION);
        Stream.concat(kept.stream(), open.stream())
                .forEach(range -> out.putLong(range.producerId()).putLong(range.firstOffset()).putLong(range.markerOffset()));
        out.flip();
        if (kept.size() < all.size()) {
            restore(out.duplicate());
        }
        return out;
    }

    private boolean isInLog(TransactionRange range) {
        return log.get().map(known -> known.settings().compacted() ? hasMarker(range)
                : range.markerOffset() >= known.segments().get(0).baseOffset()).orElse(true);
    }

    @Override
    protected void restore(ByteBuffer in) {
        var ranges = new ArrayList<TransactionRange>();
        while (in.hasRemaining()) {
            ranges.add(new TransactionRange(in.getLong(), in.getLong(), in.getLong()));
        }
        index = new IndexSnapshot(ranges).restore();
    }
}
