package minibroker.isolation;

import java.io.IOException;
import java.util.ArrayList;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import minibroker.record.BatchHeader;
import minibroker.runtime.Storage;
import minibroker.segment.SegmentNames;

/**
 * What the {@link AbortFile}s of a log show about offsets that its segments have lost.
 *
 * <pre>
 *   120.aborts   │ open at 120: A B C │ aborted: A │ open at 260: C │        so B was committed
 * </pre>
 *
 * <p>No file lists commits. So a transaction counts as committed only if one file covers all offsets at which it can have ended.
 */
final class SavedOutcomes {
    /** What became of a transaction in the lost offsets. {@code ENDED} means that it was committed or aborted. */
    enum Outcome { STILL_OPEN, COMMITTED, ABORTED, ENDED, UNKNOWN }

    private final NavigableMap<Long, AbortFile> files = new TreeMap<>();       // by base offset
    private final long gapStart;
    private final long gapEnd;

    /** Reads the files from that of the segment at {@code firstBaseOffset} to that of the segment after the gap. */
    SavedOutcomes(Storage storage, String directory, long firstBaseOffset, long gapStart, long gapEnd) throws IOException {
        this.gapStart = gapStart;
        this.gapEnd = gapEnd;
        for (var name : storage.list(directory)) {
            var baseOffset = SegmentNames.baseOffsetOf(name).orElse(-1);
            if (name.endsWith(AbortFile.SUFFIX) && baseOffset >= firstBaseOffset && baseOffset <= gapEnd) {
                files.put(baseOffset, new AbortFile(storage, directory + "/" + name).load());
            }
        }
        files.values().removeIf(AbortFile::isEmpty);
    }

    /** Returns an offset before which no transaction began that is open at the start of the gap. */
    long earliestOpenOffset() throws IOException {
        var last = files.floorEntry(gapStart);
        return last == null ? 0 : last.getValue().first().transactions().stream()
                .mapToLong(TransactionRange::firstOffset).min().orElse(last.getKey());
    }

    /** Follows the transaction of this batch, which is open at the start of the gap, from file to file. */
    Outcome of(BatchHeader batch) throws IOException {
        for (var baseOffset : files.keySet()) {
            var file = files.get(baseOffset);
            if (baseOffset >= gapStart && !contains(file.first(), batch)) {
                var isCompacted = file.first().equals(AbortFiles.UNKNOWN);     // then aborted records before it are gone
                return isCompacted ? Outcome.COMMITTED : Outcome.ENDED;
            }
            if (baseOffset == gapEnd) {
                return Outcome.STILL_OPEN;
            }
            if (isAborted(file, batch)) {
                return Outcome.ABORTED;
            }
            var end = endOf(baseOffset).filter(found -> found.offset() > gapStart);
            if (end.isPresent() && !contains(end.get().open(), batch)) {
                return Outcome.COMMITTED;
            }
            if (end.isPresent() && end.get().offset() == gapEnd) {
                return Outcome.STILL_OPEN;
            }
        }
        return Outcome.UNKNOWN;
    }

    /** The older format of an abort file has no end. If it begins in the gap, we assume that it reaches the next file. */
    private Optional<AbortFile.End> endOf(long baseOffset) throws IOException {
        var file = files.get(baseOffset);
        var next = files.higherEntry(baseOffset);
        var saved = file.end();
        if (saved.isEmpty() && file.isClosed() && baseOffset >= gapStart && next != null) {
            return Optional.of(new AbortFile.End(next.getKey(), next.getValue().first()));
        }
        return saved;
    }

    private static boolean isAborted(AbortFile file, BatchHeader batch) throws IOException {
        var overlapping = new ArrayList<IndexSnapshot>();
        file.forEachSnapshot(batch.baseOffset(), batch.nextOffset(), overlapping::add);
        return overlapping.stream().anyMatch(aborted -> contains(aborted, batch));
    }

    private static boolean contains(IndexSnapshot snapshot, BatchHeader batch) {
        return snapshot.transactions().stream().anyMatch(range -> range.producerId() == batch.producerId()
                && range.firstOffset() <= batch.baseOffset()
                && (range.markerOffset() == IndexSnapshot.OPEN || range.markerOffset() > batch.baseOffset()));
    }
}
