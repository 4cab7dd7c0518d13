package minibroker.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;
import minibroker.runtime.Storage;
import minibroker.segment.SegmentNames;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Saved copies of a {@link DerivedState}, so that a start reads only the batches after the newest copy. There is one for each
 * segment, and it contains the state before the first batch of that segment.
 *
 * <pre>
 *   00000000000000000260.log        batches from offset 260 on
 *   00000000000000000260.producers  CRC-32C, then the state after offset 259
 * </pre>
 *
 * <p>The files are not forced to disk. After a power loss one may be damaged or missing; then an older one is used, or the log is
 * read from its start. The log removes a file together with its segment, see {@link DerivedState#fileSuffixes}. Loop thread only.
 */
public final class StateSnapshots {
    /** For states that are only in memory. */
    public static final StateSnapshots NONE = new StateSnapshots(null, null, null);

    private static final Logger LOG = LoggerFactory.getLogger(StateSnapshots.class);

    private final Storage storage;
    private final String directory;
    private final String suffix;

    /** A saved state that contains all batches before {@code offset}. */
    public record Snapshot(long offset, ByteBuffer content) {}

    /** @param suffix distinguishes the files of this kind of state, such as {@code .producers} */
    public StateSnapshots(Storage storage, String directory, String suffix) {
        this.storage = storage;
        this.directory = directory;
        this.suffix = suffix;
    }

    /** Saves the state when a segment begins. If the disk rejects it, only the next start takes longer. */
    public void save(long segmentBaseOffset, ByteBuffer content) {
        if (storage == null) {
            return;
        }
        try (var file = storage.open(directory + "/" + SegmentNames.of(segmentBaseOffset, suffix))) {
            file.truncate(0);
            file.append(ByteBuffer.allocate(Integer.BYTES + content.remaining()).putInt(crc(content)).put(content).flip());
        } catch (IOException e) {
            LOG.debug("cannot save the {} of {} at offset {}", suffix, directory, segmentBaseOffset, e);
        }
    }

    /** Returns the newest undamaged snapshot at or before {@code offset}, if there is one. */
    public Optional<Snapshot> latest(long offset) {
        try {
            var names = storage == null ? List.<String>of() : storage.list(directory);
            for (int i = names.size() - 1; i >= 0; i--) {                      // their order is that of the offsets
                var base = SegmentNames.baseOffsetOf(names.get(i));
                if (names.get(i).endsWith(suffix) && base.isPresent() && base.getAsLong() <= offset) {
                    var content = read(names.get(i));
                    if (content.isPresent()) {
                        return Optional.of(new Snapshot(base.getAsLong(), content.get()));
                    }
                }
            }
        } catch (IOException e) {
            LOG.warn("cannot read the snapshots in {}; the whole log is read instead: {}", directory, e.toString());
        }
        return Optional.empty();
    }

    private Optional<ByteBuffer> read(String name) throws IOException {
        try (var file = storage.open(directory + "/" + name)) {
            var bytes = ByteBuffer.allocate(Math.toIntExact(file.size()));
            file.read(bytes, 0);
            bytes.flip();
            var isUndamaged = bytes.remaining() >= Integer.BYTES && bytes.getInt() == crc(bytes);
            return isUndamaged ? Optional.of(bytes.slice()) : Optional.empty();
        }
    }

    /** The CRC of no bytes is 0. Here it is -1, because a power loss can leave four zeros of any snapshot. */
    private static int crc(ByteBuffer content) {
        var crc = new CRC32C();
        crc.update(content.duplicate());
        return content.hasRemaining() ? (int) crc.getValue() : -1;
    }
}
