package minibroker.isolation;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import minibroker.log.AbortedTransaction;
import minibroker.log.DerivedState;
import minibroker.record.BatchHeader;
import minibroker.record.TransactionMarker;
import minibroker.runtime.Storage;
import minibroker.segment.Segment;
import minibroker.transaction.TransactionHistory;

/**
 * Keeps the {@link TransactionIndex} of one log up to date, and small. After a few hundred aborts, and at the end of a segment,
 * it saves the aborted transactions in {@link AbortFiles}, and continues with a new index that has only the open ones.
 *
 * <pre>
 *   the log   │ ··· 256 aborts ··· │ ··· 256 aborts ··· │ ··· 17 aborts
 *                  a snapshot           a snapshot          the index
 * </pre>
 *
 * <p><b>Invariant:</b> an aborted transaction is reported only while the log has its marker. A consumer skips the records of the
 * producer until it reads that marker, so without it, it would skip committed ones, too. Compaction removes markers, and after a
 * crash a file may not show that; therefore the log itself is checked. Loop thread only.
 */
final class IsolationState implements DerivedState {
    static final int ABORTS_PER_SNAPSHOT = 256;

    private static final int RECENT_OFFSETS = 10_000;

    private final Storage storage;
    private final String directory;
    private final TransactionHistory history;
    /** Earlier indexes, by the offset at which each one ends. They know the last stable offset until that one is replicated. */
    private final NavigableMap<Long, TransactionIndex> replaced = new TreeMap<>();
    private TransactionIndex index = new TransactionIndex();
    private int abortMarkers;                // that the index has received
    private long lastMarkerOffset = -1;
    private long replicatedBelow;            // assumed during a replay, so that the indexes need not hold all that it reads
    private SegmentLookup segments;          // this and the files are null until the log is open
    private AbortFiles files;

    IsolationState(Storage storage, String directory, TransactionHistory history) {
        this.storage = storage;
        this.directory = directory;
        this.history = history;
    }

    @Override
    public Set<String> fileSuffixes() {
        return Set.of(AbortFile.SUFFIX);
    }

    // --- repairs

    @Override
    public List<ByteBuffer> lostMarkers(List<Segment> before, List<Segment> after) throws IOException {
        return new LostMarkers(storage, directory, history).between(before, after);
    }

    @Override
    public void saveForRepair(long logEndOffset) {
        if (lastMarkerOffset >= files.currentBaseOffset()) {
            saveAborted(logEndOffset);
            files.add(new AbortFile.End(logEndOffset, open()).toSnapshot());
        }
    }

    // --- starts and truncations

    @Override
    public void opened(List<Segment> all) {
        segments = new SegmentLookup(all);
        files = new AbortFiles(storage, directory, segments);
        files.deleteOldVersion();
    }

    @Override
    public void truncatedTo(long endOffset) {
        replaced.clear();
        index = new TransactionIndex();
        abortMarkers = 0;
        if (files != null) {
            files.truncatedTo(endOffset);
        }
    }

    @Override
    public long savedUpTo(long logEndOffset) {
        replicatedBelow = logEndOffset - RECENT_OFFSETS;
        var start = files.rewind();
        index = start.open().restore();
        return start.offset();
    }

    @Override
    public void caughtUp() {
        replicatedBelow = 0;
        rolled(segments.baseOffset(segments.count() - 1));     // the replay does not show segments without batches
    }

    // --- following the log

    @Override
    public void appended(BatchHeader batch, long segmentBaseOffset, int position) {
        if (position == 0) {
            rolled(segmentBaseOffset);                         // a replay does not call it
        }
        if (batch.isTransactional() && !batch.isControl()) {
            index.appended(batch.producerId(), batch.baseOffset());
        }
    }

    @Override
    public void transactionEnded(BatchHeader batch, TransactionMarker marker) {
        lastMarkerOffset = batch.baseOffset();
        index.ended(batch.producerId(), batch.baseOffset(), marker.isCommit());
        if (!marker.isCommit() && ++abortMarkers == ABORTS_PER_SNAPSHOT) {
            saveAborted(batch.nextOffset());
        }
        if (batch.baseOffset() < replicatedBelow) {
            firstUnstableOffset(batch.nextOffset());           // harmless if wrong: a lost marker is written again
        }
    }

    @Override
    public void rolled(long newBaseOffset) {
        if (newBaseOffset > files.currentBaseOffset()) {
            saveAborted(newBaseOffset);
            files.rollTo(newBaseOffset, open());
        }
    }

    @Override
    public void compacted(long segmentBaseOffset) {
        files.compacted(segmentBaseOffset);
    }

    private void saveAborted(long endOffset) {
        var aborted = index.aborted(0, Long.MAX_VALUE).stream()
                .sorted(Comparator.comparingLong(TransactionRange::markerOffset)).toList();
        if (!aborted.isEmpty()) {
            files.add(new IndexSnapshot(aborted));
            replaced.put(endOffset, index);
            index = open().restore();
        }
        abortMarkers = 0;
    }

    private IndexSnapshot open() {
        return new IndexSnapshot(index.open().entrySet().stream().sorted(Map.Entry.comparingByValue())
                .map(each -> new TransactionRange(each.getKey(), each.getValue(), IndexSnapshot.OPEN)).toList());
    }

    // --- what consumers may read

    @Override
    public OptionalLong firstUnstableOffset(long highWatermark) {
        while (!replaced.isEmpty() && replaced.firstKey() <= highWatermark) {
            replaced.pollFirstEntry();
        }
        var responsible = replaced.isEmpty() ? index : replaced.firstEntry().getValue();
        return OptionalLong.of(responsible.lastStableOffset(highWatermark));
    }

    @Override
    public List<AbortedTransaction> abortedBetween(long from, long to) {
        try {
            return aborted(from, to);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the aborted transactions in a response that has {@code bytes} of the log between these offsets. */
    List<AbortedTransaction> abortedIn(long from, long to, int bytes) throws IOException {
        var mayHaveAny = abortMarkers > 0 || files.mayOverlap(from, to);
        return mayHaveAny ? aborted(from, segments.endOfResponse(from, to, bytes)) : List.of();
    }

    private List<AbortedTransaction> aborted(long from, long to) throws IOException {
        var found = new ArrayList<AbortedTransaction>();
        files.forEachSnapshot(from, to, snapshot -> addTo(found, snapshot.restore().aborted(from, to)));
        addTo(found, index.aborted(from, to));
        found.sort(Comparator.comparingLong(AbortedTransaction::firstOffset));
        return found;
    }

    /**
     * If its first records are there, compaction has not removed the marker. But in a log whose abort files have no
     * {@link AbortFile.End}, an earlier repair may have moved it.
     */
    private void addTo(List<AbortedTransaction> found, List<TransactionRange> ranges) throws IOException {
        for (var range : ranges) {
            if (segments.hasBatchAt(range.markerOffset()) || segments.hasDataAt(range.firstOffset())) {
                found.add(new AbortedTransaction(range.producerId(), range.firstOffset()));
            }
        }
    }
}
