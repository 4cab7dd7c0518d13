package minibroker.isolation;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import minibroker.runtime.Storage;
import minibroker.runtime.StorageFile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The snapshots of one segment, in a file such as {@code 00000000000000000260.aborts}. Each aborted transaction is in the file of
 * the segment that has its marker.
 *
 * <pre>
 *   │ open when the segment began │ aborted │ aborted │ … │ empty: the segment is closed │ end │
 * </pre>
 *
 * <p>Only a repair needs the {@link End}, and the older format of this file has none. After a clean stop, the file of the
 * active segment can have one, too.
 *
 * <p>Memory holds only the place and the offsets of each snapshot, and those snapshots that the disk has rejected. The file is
 * not forced to disk, because the log can replace it. It is open only during a call, so that Windows can rename its folder.
 */
final class AbortFile {
    static final String SUFFIX = ".aborts";

    private static final Logger LOG = LoggerFactory.getLogger(AbortFile.class);

    /** Receives snapshots one by one, so that a long search does not hold all of them. */
    @FunctionalInterface
    interface Visitor {
        void visit(IndexSnapshot snapshot) throws IOException;
    }

    /**
     * The offset before which the file has all aborted transactions, and the transactions that are open there. It is stored as a
     * snapshot whose first entry has that offset, and a producer id that no producer has.
     */
    record End(long offset, IndexSnapshot open) {
        private static final long PRODUCER_ID = -2;

        IndexSnapshot toSnapshot() {
            var ranges = new ArrayList<>(open.transactions());
            ranges.add(0, new TransactionRange(PRODUCER_ID, offset, IndexSnapshot.OPEN));
            return new IndexSnapshot(ranges);
        }

        static Optional<End> from(IndexSnapshot snapshot) {
            var ranges = snapshot.transactions();
            return ranges.stream().findFirst().filter(first -> first.producerId() == PRODUCER_ID)
                    .map(first -> new End(first.firstOffset(), new IndexSnapshot(ranges.subList(1, ranges.size()))));
        }
    }

    /** Where a snapshot is in the file, and between which offsets its transactions are. */
    private record Entry(long position, int size, long firstOffset, long lastMarkerOffset) {}

    private final Storage storage;
    private final String name;
    private final List<Entry> entries = new ArrayList<>();
    private final NavigableMap<Long, IndexSnapshot> unsaved = new TreeMap<>();           // by position
    private long firstOffset = Long.MAX_VALUE;                 // no aborted transaction in this file begins before it
    private long lastMarkerOffset = IndexSnapshot.OPEN;        // and none ends after it

    AbortFile(Storage storage, String name) {
        this.storage = storage;
        this.name = name;
    }

    /** Reads the file up to its first damaged snapshot. A missing file has no snapshots. */
    AbortFile load() {
        try (var file = openExisting()) {
            while (size() < file.size()) {
                note(SnapshotFormat.read(file, size()));
            }
        } catch (IOException e) {
            LOG.debug("{} is usable up to position {}", name, size(), e);
        }
        return this;
    }

    boolean isEmpty() {
        return entries.isEmpty();
    }

    /** Returns true if the file has the empty snapshot, so that it has all aborted transactions of its segment. */
    boolean isClosed() {
        return entries.stream().skip(1).anyMatch(entry -> entry.size() == SnapshotFormat.HEADER_BYTES);
    }

    /** Returns true if nothing follows the empty snapshot of this closed file. */
    boolean lacksEnd() {
        return entries.get(entries.size() - 1).size() == SnapshotFormat.HEADER_BYTES;
    }

    // --- reading

    /** Returns the transactions that were open when the segment began. */
    IndexSnapshot first() throws IOException {
        return read(entries.get(0));
    }

    Optional<End> end() throws IOException {
        return End.from(read(entries.get(entries.size() - 1)));
    }

    /** Returns false if no aborted transaction in this file overlaps these offsets. It does not read the file. */
    boolean mayOverlap(long from, long to) {
        return firstOffset < to && lastMarkerOffset >= from;
    }

    /** Visits the snapshots whose aborted transactions may overlap these offsets, and reads no others. */
    void forEachSnapshot(long from, long to, Visitor visitor) throws IOException {
        for (var entry : entries) {
            if (entry.firstOffset() < to && entry.lastMarkerOffset() >= from) {
                visitor.visit(read(entry));
            }
        }
    }

    private IndexSnapshot read(Entry entry) throws IOException {
        if (unsaved.containsKey(entry.position())) {
            return unsaved.get(entry.position());
        }
        try (var file = openExisting()) {
            return SnapshotFormat.read(file, entry.position());
        }
    }

    private StorageFile openExisting() throws IOException {
        if (!storage.exists(name)) {
            throw new IOException(name + " is missing");
        }
        return storage.open(name);
    }

    // --- writing

    /** Adds a snapshot at the end. It stays in memory until {@link #save} succeeds. */
    void add(IndexSnapshot snapshot) {
        unsaved.put(size(), snapshot);
        note(snapshot);
    }

    private void note(IndexSnapshot snapshot) {
        var first = Long.MAX_VALUE;
        var lastMarker = IndexSnapshot.OPEN;
        for (var range : snapshot.transactions()) {
            if (range.markerOffset() != IndexSnapshot.OPEN) {
                first = Math.min(first, range.firstOffset());
                lastMarker = Math.max(lastMarker, range.markerOffset());
            }
        }
        entries.add(new Entry(size(), SnapshotFormat.sizeOf(snapshot), first, lastMarker));
        firstOffset = Math.min(firstOffset, first);
        lastMarkerOffset = Math.max(lastMarkerOffset, lastMarker);
    }

    /** Writes the snapshots that were added. If the disk rejects them, the next call tries again. */
    void save() {
        try (var file = storage.open(name)) {
            file.truncate(savedBytes());                   // a rejected write may have left a part of a snapshot
            while (!unsaved.isEmpty() && file.size() == savedBytes()) {
                file.append(SnapshotFormat.bytesOf(unsaved.firstEntry().getValue()));
                unsaved.pollFirstEntry();
            }
        } catch (IOException e) {
            LOG.debug("cannot write {}", name, e);
        }
    }

    /** Forgets all snapshots but the first {@code count}, which is 0 or 1. */
    void keep(int count) {
        entries.subList(count, entries.size()).clear();
        unsaved.tailMap(size()).clear();
        firstOffset = Long.MAX_VALUE;
        lastMarkerOffset = IndexSnapshot.OPEN;
    }

    /**
     * Removes the forgotten snapshots from the disk, and waits for it. After a truncation, their offsets get other records, so a
     * power loss must not bring them back. One byte stays until then, so that the next start repeats this after a kill.
     */
    void cutDurably() {
        if (!storage.exists(name)) {
            return;
        }
        try (var file = storage.open(name)) {
            if (file.size() > savedBytes()) {
                file.truncate(savedBytes() + 1);
                file.force();
                file.truncate(savedBytes());
            }
        } catch (IOException e) {
            LOG.warn("Could not cut {}; the next write will try again: {}", name, e.toString());
        }
    }

    private long size() {
        var last = entries.isEmpty() ? null : entries.get(entries.size() - 1);
        return last == null ? 0 : last.position() + last.size();
    }

    private long savedBytes() {
        return unsaved.isEmpty() ? size() : unsaved.firstKey();
    }
}
