package minibroker.isolation;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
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
 *   │ open when the segment began │ aborted │ aborted │ … │ empty: the segment is closed │
 * </pre>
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

    /** Where a snapshot is in the file, and between which offsets its transactions are. */
    private record Entry(long position, int size, long firstOffset, long lastMarkerOffset) {}

    private final Storage storage;
    private final String name;
    private final List<Entry> entries = new ArrayList<>();
    private final NavigableMap<Long, IndexSnapshot> unsaved = new TreeMap<>();           // by position
    private long firstOffset = Long.MAX_VALUE;                 // no aborted transaction in this file begins before it

    AbortFile(Storage storage, String name) {
        this.storage = storage;
        this.name = name;
    }

    /** Reads the file up to its first damaged snapshot. A missing file has no snapshots. */
    AbortFile load() {
        try {
            var file = openExisting();
            try {
                while (!isClosed() && size() < file.size()) {
                    note(SnapshotFormat.read(file, size()));
                }
            } finally {
                file.release();
            }
        } catch (IOException e) {
            LOG.debug("{} is usable up to position {}", name, size(), e);
        }
        return this;
    }

    boolean isEmpty() {
        return entries.isEmpty();
    }

    /** Returns true if the file ends with the empty snapshot, so that it has all aborted transactions of its segment. */
    boolean isClosed() {
        return entries.size() > 1 && entries.get(entries.size() - 1).size() == SnapshotFormat.HEADER_BYTES;
    }

    // --- reading

    /** Returns the transactions that were open when the segment began. */
    IndexSnapshot first() throws IOException {
        return read(entries.get(0));
    }

    /** Returns false if no aborted transaction in this file overlaps these offsets. It does not read the file. */
    boolean mayOverlap(long from, long to) {
        var last = entries.size() - (isClosed() ? 2 : 1);
        return firstOffset < to && entries.get(last).lastMarkerOffset() >= from;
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
        var file = openExisting();
        try {
            return SnapshotFormat.read(file, entry.position());
        } finally {
            file.release();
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
    }

    /** Writes the snapshots that were added. If the disk rejects them, the next call tries again. */
    void save() {
        try {
            var file = storage.open(name);
            try {
                file.truncate(savedBytes());                   // a rejected write may have left a part of a snapshot
                while (!unsaved.isEmpty() && file.size() == savedBytes()) {
                    file.append(SnapshotFormat.bytesOf(unsaved.firstEntry().getValue()));
                    unsaved.pollFirstEntry();
                }
            } finally {
                file.release();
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
    }

    /**
     * Removes the forgotten snapshots from the disk, and waits for it. After a truncation, their offsets get other records, so a
     * power loss must not bring them back. One byte stays until then, so that the next start repeats this after a kill.
     */
    void cutDurably() {
        if (!storage.exists(name)) {
            return;
        }
        try {
            var file = storage.open(name);
            try {
                if (file.size() > savedBytes()) {
                    file.truncate(savedBytes() + 1);
                    file.force();
                    file.truncate(savedBytes());
                }
            } finally {
                file.release();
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
