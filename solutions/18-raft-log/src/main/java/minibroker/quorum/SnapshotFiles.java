package minibroker.quorum;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import minibroker.election.OffsetAndEpoch;
import minibroker.runtime.Storage;

/**
 * The snapshots of the metadata in the directory of its log. A snapshot replaces all records before its offset.
 *
 * <pre>
 *   __cluster_metadata-0/00000000000000081000-0000000007.checkpoint     offset 81000, whose last record is of epoch 7
 *                        00000000000000081000.log                       the records after it
 * </pre>
 *
 * The file contains batches of metadata records, as the log does. The names are Kafka's (KIP-630).
 */
final class SnapshotFiles {
    private static final Pattern NAME = Pattern.compile("(\\d{20})-(\\d{10})\\.checkpoint");
    private static final String UNFINISHED = ".part";

    private final Storage storage;
    private final String directory;

    SnapshotFiles(Storage storage, String directory) {
        this.storage = storage;
        this.directory = directory;
    }

    private String path(OffsetAndEpoch id) {
        return String.format(Locale.ROOT, "%s/%020d-%010d.checkpoint", directory, id.offset(), id.epoch());
    }

    /** Returns the ids of all complete snapshots, the oldest first. */
    private List<OffsetAndEpoch> all() throws IOException {
        var ids = new ArrayList<OffsetAndEpoch>();
        for (var name : storage.list(directory)) {
            var match = NAME.matcher(name);
            if (match.matches()) {
                ids.add(new OffsetAndEpoch(Long.parseLong(match.group(1)), Integer.parseInt(match.group(2))));
            }
        }
        Collections.sort(ids);
        return ids;
    }

    /** Returns the newest snapshot, or {@link OffsetAndEpoch#NONE}. */
    OffsetAndEpoch latest() throws IOException {
        var all = all();
        return all.isEmpty() ? OffsetAndEpoch.NONE : all.get(all.size() - 1);
    }

    /** Returns the snapshot that ends at {@code offset}, which is {@link OffsetAndEpoch#NONE} for 0; empty if there is none. */
    Optional<OffsetAndEpoch> endingAt(long offset) throws IOException {
        return offset == 0 ? Optional.of(OffsetAndEpoch.NONE) : all().stream().filter(id -> id.offset() == offset).findFirst();
    }

    /** Returns the oldest snapshot, or {@link OffsetAndEpoch#NONE}. */
    OffsetAndEpoch oldest() throws IOException {
        var all = all();
        return all.isEmpty() ? OffsetAndEpoch.NONE : all.get(0);
    }

    /** Deletes all but the two newest snapshots. */
    void keepTwo() throws IOException {
        var all = all();
        for (var old : all.subList(0, Math.max(0, all.size() - 2))) {
            storage.delete(path(old));
        }
    }

    /** Writes a snapshot. After this call it survives a power loss; before, it does not exist. Also called by the worker. */
    void write(OffsetAndEpoch id, List<ByteBuffer> content) throws IOException {
        var unfinished = path(id) + UNFINISHED;
        try (var file = storage.open(unfinished)) {
            file.truncate(0);
            for (var bytes : content) {
                file.append(bytes);
            }
            file.force();
        }
        storage.rename(unfinished, path(id));
        storage.forceDirectory(directory);
    }

    /**
     * Reads bytes from {@code position} on until {@code into} is full or the file ends. Returns the size of the whole file.
     *
     * @throws IOException if there is no such snapshot any more
     */
    long read(OffsetAndEpoch id, long position, ByteBuffer into) throws IOException {
        if (!storage.exists(path(id))) {
            throw new FileNotFoundException(path(id));
        }
        try (var file = storage.open(path(id))) {
            file.read(into, position);
            return file.size();
        }
    }

    /** Returns the content of a snapshot. */
    ByteBuffer read(OffsetAndEpoch id) throws IOException {
        var size = Math.toIntExact(read(id, 0, ByteBuffer.allocate(0)));
        var all = ByteBuffer.allocate(size);
        read(id, 0, all);
        return all.flip();
    }
}
