package minibroker.isolation;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import minibroker.runtime.Storage;
import minibroker.segment.DamagedFileException;
import minibroker.segment.SegmentNames;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@link AbortFile} of each segment of one log. The log removes a file together with its segment.
 *
 * <pre>
 *   0.aborts     120.aborts     260.aborts     400.aborts
 *   closed       closed         damaged        active
 *                               ^ a start reads the log from here on, and writes these two files again
 * </pre>
 *
 * <p><b>Invariant:</b> the files before the current one are closed. Together they have each aborted transaction that ends in
 * their segments and still has records. Loop thread only.
 */
final class AbortFiles {
    private static final Logger LOG = LoggerFactory.getLogger(AbortFiles.class);
    private static final IndexSnapshot EMPTY = new IndexSnapshot(List.of());
    /** The open transactions of a compacted segment, which may begin at a new offset. No batch is at -1: see isReliable. */
    static final IndexSnapshot UNKNOWN = new IndexSnapshot(List.of(new TransactionRange(-1, -1, IndexSnapshot.OPEN)));
    /** In a data directory of version 2, each of these files has all aborted transactions before its segment. */
    private static final String VERSION_2_SUFFIX = ".aborted";

    /** Where a replay begins, and the transactions that are open there. */
    record Start(long offset, IndexSnapshot open) {}

    private final Storage storage;
    private final String directory;
    private final SegmentLookup segments;
    private final NavigableMap<Long, AbortFile> files = new TreeMap<>();       // by base offset; the last is the current one

    AbortFiles(Storage storage, String directory, SegmentLookup segments) {
        this.storage = storage;
        this.directory = directory;
        this.segments = segments;
    }

    // --- starts and truncations

    /** Deletes the files of an older version. They are not converted, because the log has all that they have. */
    void deleteOldVersion() {
        try {
            for (var name : storage.list(directory)) {
                if (name.endsWith(VERSION_2_SUFFIX)) {
                    storage.delete(directory + "/" + name);
                }
            }
        } catch (IOException e) {
            LOG.warn("Could not delete the {} files in {}; the next start will try again: {}", VERSION_2_SUFFIX, directory,
                    e.toString());
        }
    }

    /** Forgets the files of the segments that a truncation has removed. */
    void truncatedTo(long endOffset) {
        files.tailMap(endOffset).clear();
    }

    /** Finds the last segment at which a replay can begin, and removes all that the replay will add again. */
    Start rewind() {
        var index = 0;
        while (index < segments.count() - 1 && loaded(index).isClosed()) {
            addMissingEnd(index);
            index++;
        }
        if (index > 0 && loaded(index).isEmpty()) {
            index--;
        }
        try {
            if (!loaded(index).isEmpty() && isReliable(index)) {
                var open = loaded(index).first();
                rewindTo(index, 1);
                return new Start(segments.baseOffset(index), open);
            }
        } catch (IOException e) {
            LOG.warn("Cannot read a snapshot in {}; the whole log is read instead: {}", directory, e.toString());
        }
        rewindTo(0, 0);
        return new Start(0, EMPTY);
    }

    /** Completes a closed file that an earlier release has written, or whose end is damaged. The next file begins there. */
    private void addMissingEnd(int index) {
        try {
            if (loaded(index).lacksEnd() && !loaded(index + 1).isEmpty()) {
                loaded(index).add(new AbortFile.End(segments.baseOffset(index + 1), loaded(index + 1).first()).toSnapshot());
                loaded(index).save();
            }
        } catch (IOException e) {
            LOG.debug("cannot complete a file in {}; the next start will try again", directory, e);
        }
    }

    /**
     * Returns false if compaction may have removed the marker of a transaction that was open when this segment began. A replay
     * would then leave it open for ever. Compaction changes only closed segments, and removes a marker after its records.
     * But the active segment may have lost the marker, and a repair finds no transaction whose records are all gone.
     */
    private boolean isReliable(int index) throws IOException {
        var withoutFirstBatch = new TreeSet<Long>();
        for (var open : loaded(index).first().transactions()) {
            if (!hasFirstBatch(open)) {
                withoutFirstBatch.add(open.producerId());
            }
        }
        var isActive = index == segments.count() - 1 && !loaded(index).isClosed();
        if (isActive && !withoutFirstBatch.isEmpty()) {
            segments.forEachHeader(index, (batch, position) -> withoutFirstBatch.remove(batch.producerId()));
        }
        return withoutFirstBatch.isEmpty();
    }

    /** A damaged segment counts as having it, because a replay of the whole log would fail there. */
    private boolean hasFirstBatch(TransactionRange open) throws IOException {
        try {
            return segments.hasBatchAt(open.firstOffset());
        } catch (DamagedFileException e) {
            return true;
        }
    }

    private void rewindTo(int index, int snapshotsToKeep) {
        files.tailMap(segments.baseOffset(index), false).clear();
        for (int later = index + 1; later < segments.count(); later++) {
            fileOf(segments.baseOffset(later)).cutDurably();
        }
        loaded(index).keep(snapshotsToKeep);
        loaded(index).cutDurably();
    }

    private AbortFile loaded(int index) {
        return files.computeIfAbsent(segments.baseOffset(index), baseOffset -> fileOf(baseOffset).load());
    }

    private AbortFile fileOf(long baseOffset) {
        return new AbortFile(storage, directory + "/" + SegmentNames.of(baseOffset, AbortFile.SUFFIX));
    }

    // --- writing

    /** Returns the base offset of the segment whose file gets the next snapshot. */
    long currentBaseOffset() {
        return files.isEmpty() ? segments.baseOffset(0) : files.lastKey();
    }

    /** Adds snapshots to the current file. The empty one closes it. */
    void add(IndexSnapshot... snapshots) {
        var file = files.computeIfAbsent(currentBaseOffset(), this::fileOf);
        if (file.isEmpty()) {
            file.add(EMPTY);                                   // nothing is open at the start of a log
        }
        Stream.of(snapshots).forEach(file::add);
        file.save();
    }

    /** Closes the current file, and begins that of this segment. Segments in between have no batches, but get a file, too. */
    void rollTo(long baseOffset, IndexSnapshot open) {
        files.headMap(segments.baseOffset(0)).clear();         // retention has removed them
        for (int i = segments.indexOf(currentBaseOffset()) + 1; i <= segments.indexOf(baseOffset); i++) {
            add(EMPTY, new AbortFile.End(segments.baseOffset(i), open).toSnapshot());
            begin(segments.baseOffset(i), open).save();
        }
    }

    /** Gives a compacted segment a file without aborted transactions, and forgets those of the segments that it replaces. */
    void compacted(long baseOffset) {
        var endOffset = segments.baseOffset(segments.indexOf(baseOffset) + 1);
        files.subMap(baseOffset, endOffset).clear();
        var file = begin(baseOffset, UNKNOWN);
        file.add(EMPTY);
        file.add(new AbortFile.End(endOffset, EMPTY).toSnapshot());
        file.save();
    }

    private AbortFile begin(long baseOffset, IndexSnapshot open) {
        var file = fileOf(baseOffset);
        file.add(open);
        files.put(baseOffset, file);
        return file;
    }

    // --- reading

    /** Returns false if no saved transaction overlaps these offsets. It reads no file. */
    boolean mayOverlap(long from, long to) {
        return candidates(from, to).findAny().isPresent();
    }

    /** Visits the snapshots whose aborted transactions may overlap these offsets. */
    void forEachSnapshot(long from, long to, AbortFile.Visitor visitor) throws IOException {
        for (var file : candidates(from, to).toList()) {
            file.forEachSnapshot(from, to, visitor);
        }
    }

    /** A marker can be in any later segment. Files whose segment is gone are left out. */
    private Stream<AbortFile> candidates(long from, long to) {
        return files.tailMap(segments.baseOffset(segments.indexOf(from))).entrySet().stream()
                .filter(each -> each.getValue().mayOverlap(from, to))
                .filter(each -> segments.baseOffset(segments.indexOf(each.getKey())) == each.getKey())
                .map(Map.Entry::getValue);
    }
}
