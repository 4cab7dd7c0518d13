// since::33
package ownbroker;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * All changes of a node, in one file. Entries are numbered from 0, and the file has nothing but complete entries.
 *
 * <pre>
 *   | CRC (4) | length (4) | term (4) | request (length bytes) | CRC (4) | ...
 *             |&lt;------------- covered by the CRC -------------&gt;|
 * </pre>
 */
final class Journal {
    private static final int HEADER_BYTES = 12;
    private static final int LENGTH_AT = 4;
    private static final int TERM_AT = 8;

    private record Place(long position, int bytes, int term) {
    }

    /** Work on the disk. */
    interface Action {
        void run() throws IOException;
    }

    private final RandomAccessFile file;
    private final List<Place> places = new ArrayList<>();

    private Journal(RandomAccessFile file) {
        this.file = file;
    }

    static Journal open(Path folder) throws IOException {
        var journal = new Journal(new RandomAccessFile(folder.resolve("journal").toFile(), "rw"));
        if (journal.file.getChannel().tryLock() == null) {
            throw new IOException("another broker uses " + folder);
        }
        journal.recover();
        return journal;
    }

    // tag::recover[]
    /** Finds the complete entries, and cuts off what a crash has left after them. */
    private void recover() throws IOException {
        while (file.length() - end() >= HEADER_BYTES) {
            var length = bytesAt(end(), HEADER_BYTES).getInt(LENGTH_AT);
            if (length < 0 || length > file.length() - end() - HEADER_BYTES) {
                break;
            }
            var entry = bytesAt(end(), HEADER_BYTES + length);
            if (entry.getInt(0) != crcOf(entry)) {
                break;
            }
            places.add(new Place(end(), entry.capacity(), entry.getInt(TERM_AT)));
        }
        if (file.length() > end()) {
            System.err.println("Cutting off " + (file.length() - end()) + " bytes after the last complete entry.");
            file.setLength(end());
        }
    }
    // end::recover[]

    int size() {
        return places.size();
    }

    /** Writes an entry. It survives a kill of this process, but a power loss only after {@link #force}. */
    void append(Entry entry) {
        var bytes = ByteBuffer.allocate(HEADER_BYTES + entry.request().length)
            .putInt(0).putInt(entry.request().length).putInt(entry.term()).put(entry.request());
        orStop(() -> {
            file.seek(end());
            file.write(bytes.putInt(0, crcOf(bytes)).array());
        });
        places.add(new Place(end(), bytes.capacity(), entry.term()));
    }

    void force() {
        orStop(() -> file.getChannel().force(false));
    }

    Entry read(int index) {
        var place = places.get(index);
        var request = new byte[place.bytes() - HEADER_BYTES];
        orStop(() -> {
            file.seek(place.position() + HEADER_BYTES);
            file.readFully(request);
        });
        return new Entry(place.term(), request);
    }

    // since::37
    /** Returns the term of the entry before this index, or 0 if there is none. */
    int termBefore(int index) {
        return index == 0 ? 0 : places.get(index - 1).term();
    }

    // end::37
    // since::38
    /** Removes the entries from this index on. */
    void truncate(int index) {
        places.subList(index, size()).clear();
        orStop(() -> file.setLength(end()));
    }

    // end::38
    /** Ends the process if the disk fails. We cannot know what is in the file then, and the next start finds out. */
    static void orStop(Action action) {
        try {
            action.run();
        } catch (IOException e) {
            System.err.println("The broker stops, because the disk has failed: " + e);
            Runtime.getRuntime().halt(1);
        }
    }

    private long end() {
        return places.isEmpty() ? 0 : places.get(size() - 1).position() + places.get(size() - 1).bytes();
    }

    private ByteBuffer bytesAt(long position, int count) throws IOException {
        var bytes = new byte[count];
        file.seek(position);
        file.readFully(bytes);
        return ByteBuffer.wrap(bytes);
    }

    private static int crcOf(ByteBuffer entry) {
        var crc = new CRC32C();
        crc.update(entry.array(), LENGTH_AT, entry.capacity() - LENGTH_AT);
        return (int) crc.getValue();
    }
}
