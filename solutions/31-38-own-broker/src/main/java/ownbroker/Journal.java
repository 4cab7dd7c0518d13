package ownbroker;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import org.apache.kafka.common.utils.Utils;

/**
 * All changes of a node, in one file. Entries are numbered from 0.
 *
 * <pre>
 *   | CRC (4) | length (4) | term (4) | request (length bytes) | CRC (4) | ...
 *             |-------------- covered by the CRC --------------|
 * </pre>
 */
final class Journal {
    private static final int LENGTH_AT = 4;
    private static final int TERM_AT = 8;
    private static final int HEADER_BYTES = 12;

    /** Where an entry is in the file, including its header. The end is exclusive. */
    private record Place(long start, long end, int term) {
    }

    private final List<Place> places = new ArrayList<>();
    private final RandomAccessFile file;

    /** Opens a single broker's journal. */
    Journal(Path folder) throws IOException {
        this(folder, false);
    }

    Journal(Path folder, boolean isInCluster) throws IOException {
        file = new RandomAccessFile(folder.resolve("journal").toFile(), "rw");
        if (file.getChannel().tryLock(Long.MAX_VALUE - 1, 1, false) == null) {
            throw new IOException("another broker uses " + folder);
        }
        Utils.flushDir(folder);
        findEntries();
        if (isInCluster) {
            refuseIfWrittenAlone(folder);
        }
        if (file.length() > end()) {
            System.err.println("Cutting off " + (file.length() - end())
                + " bytes after the last complete entry.");
            file.setLength(end());
        }
        // A killed process may have written its last entry without forcing it.
        force();
    }

    int size() {
        return places.size();
    }

    private long end() {
        return places.isEmpty() ? 0 : places.get(size() - 1).end();
    }

    /** Writes an entry. It survives a kill, but a power loss only after {@link #force}. */
    void append(Entry entry) {
        var bytes = ByteBuffer.allocate(HEADER_BYTES + entry.request().length);
        bytes.putInt(LENGTH_AT, entry.request().length);
        bytes.putInt(TERM_AT, entry.term());
        bytes.put(HEADER_BYTES, entry.request());
        bytes.putInt(0, crcOf(bytes));
        Disk.runOrStop(() -> {
            file.seek(end());
            file.write(bytes.array());
        });
        places.add(new Place(end(), end() + bytes.capacity(), entry.term()));
    }

    private static int crcOf(ByteBuffer entry) {
        var crc = new CRC32C();
        crc.update(entry.array(), LENGTH_AT, entry.capacity() - LENGTH_AT);
        return (int) crc.getValue();
    }

    /** Returns when all entries are on the disk. */
    void force() {
        Disk.runOrStop(() -> file.getChannel().force(false));
    }

    Entry read(int index) {
        var place = places.get(index);
        var request = bytesBetween(place.start() + HEADER_BYTES, place.end());
        return new Entry(place.term(), request.array());
    }

    private ByteBuffer bytesBetween(long start, long end) {
        var bytes = new byte[Math.toIntExact(end - start)];
        Disk.runOrStop(() -> {
            file.seek(start);
            file.readFully(bytes);
        });
        return ByteBuffer.wrap(bytes);
    }

    /** Fills {@code places} with the entries that a crash has left intact. */
    private void findEntries() throws IOException {
        while (end() + HEADER_BYTES <= file.length()) {
            var header = bytesBetween(end(), end() + HEADER_BYTES);
            var length = header.getInt(LENGTH_AT);
            var place = new Place(end(), end() + HEADER_BYTES + length, header.getInt(TERM_AT));
            if (length < 0 || place.end() > file.length()) {
                return;
            }
            if (header.getInt(0) != crcOf(bytesBetween(place.start(), place.end()))) {
                return;
            }
            places.add(place);
        }
    }

    /** Returns the term of an entry. The index -1, before the first entry, has the term 0. */
    int termAt(int index) {
        return index == -1 ? 0 : places.get(index).term();
    }

    /** Removes the entries from this index on. */
    void truncate(int index) {
        // A single broker has acknowledged each entry of term 0, and this may be its only copy.
        if (places.subList(index, size()).stream().anyMatch(place -> place.term() == 0)) {
            System.err.println("The broker stops, because the leader lacks entries that a single"
                + " broker wrote. Did the copy go wrong?\nThis folder keeps them, and still opens"
                + " alone. Keep the other nodes' folders, too: they may have newer records.");
            Runtime.getRuntime().halt(1);
        }
        places.subList(index, size()).clear();
        Disk.runOrStop(() -> file.setLength(end()));
    }

    /** All single brokers write term 0, so Raft would take their different entries for the same. */
    private void refuseIfWrittenAlone(Path folder) throws IOException {
        var wasWrittenAlone = size() > 0 && termAt(size() - 1) == 0;
        var permission = folder.resolve("copied-" + size());
        if (wasWrittenAlone && !Files.exists(permission)) {
            throw new IOException("a single broker wrote the end of the journal in " + folder
                + ".\nIt still opens alone. A new node of a cluster needs an empty folder."
                + "\nTo start a cluster with only this data, stop all nodes, create the empty file "
                + permission + ", and copy this folder to a new one for each other node."
                + "\nKeep their old folders, which may have newer records.");
        }
    }
}
