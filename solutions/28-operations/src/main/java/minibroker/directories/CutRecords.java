package minibroker.directories;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import minibroker.controller.Recoveries;
import minibroker.epoch.EpochComparison;
import minibroker.epoch.EpochTruncation;
import minibroker.epoch.LogHistory;
import minibroker.log.LogDirectory;
import minibroker.log.Logs;
import minibroker.log.PartitionLog;
import minibroker.metadata.MetadataImage;
import minibroker.record.BatchHeader;
import minibroker.record.BatchValidator;
import minibroker.replication.Truncation;
import minibroker.runtime.Clock;
import minibroker.runtime.Storage;
import minibroker.runtime.StorageFile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Truncates like {@link EpochTruncation}, but first copies records that may have been committed: those before the high watermark,
 * and those from before one of the {@link Recoveries}. The copy has the format of a segment.
 *
 * <pre>
 *   cut-records/readings-0/00000000000000000090.1798378800000.log      the first offset, and the time of the cut
 * </pre>
 *
 * <p><b>Invariant:</b> the copy never prevents the cut. It takes at most half of the free space, and the warning says what it
 * lacks. Such a cut is rare, so the event loop waits for the disk. Kafka keeps no copy.
 */
public final class CutRecords implements Truncation {
    private static final Logger LOG = LoggerFactory.getLogger(CutRecords.class);

    private static final String FOLDER = LogDirectory.CUT_RECORDS;
    private static final Pattern FILE = Pattern.compile("\\d{20}\\.(\\d{1,18})(\\.salvaged)?\\.log");
    private static final long KEPT_MS = TimeUnit.DAYS.toMillis(7);
    private static final long CHECK_INTERVAL_MS = TimeUnit.HOURS.toMillis(1);
    private static final long MAX_BYTES = 128 << 20;           // of all copies in one data directory
    private static final int CHUNK_BYTES = 1 << 20;

    private final Clock clock;
    private final Supplier<MetadataImage> image;
    private final Logs logs;
    private final EpochComparison epochs;
    private final Truncation truncation;

    public CutRecords(Clock clock, Supplier<MetadataImage> image, Logs logs, EpochComparison epochs) {
        this.clock = clock;
        this.image = image;
        this.logs = logs;
        this.epochs = epochs;
        this.truncation = new EpochTruncation(epochs);
    }

    @Override
    public void beforeFollowing(PartitionLog log) throws IOException {
        truncation.beforeFollowing(log);
    }

    @Override
    public int lastEpoch(PartitionLog log) {
        return truncation.lastEpoch(log);
    }

    @Override
    public void diverged(PartitionLog log, int epoch, long endOffset) throws IOException {
        var from = Math.max(log.offsets().logStartOffset(), LogHistory.cutOffset(log, epochs, epoch, endOffset));
        var end = log.offsets().logEndOffset();
        var recovery = Recoveries.lastEpoch(image.get(), log.partition().topicId(), log.partition().partition());
        if (from >= end || from >= log.offsets().highWatermark() && lastEpoch(log) >= recovery) {
            truncation.diverged(log, epoch, endOffset);
            return;
        }
        var storage = logs.directories().stream().filter(each -> each.log(log.partition()).isPresent())
                .findFirst().orElseThrow().storage();
        var folder = FOLDER + "/" + log.partition().topicPartition();
        var name = String.format(Locale.ROOT, "%s/%020d.%d.log", folder, from, clock.wallMs());
        LOG.warn("{}: cutting off the offsets {} to {}, which the leader lacks, although they may have been acknowledged. {}",
                log.partition().topicPartition(), from, end - 1, keep(log, from, storage, folder, name));
        try {
            truncation.diverged(log, epoch, endOffset);
        } catch (IOException e) {
            if (log.segments().get(log.segments().size() - 1).nextOffset() == end) {
                storage.delete(name);                           // the next attempt makes another copy
            }
            throw e;
        }
    }

    /** Returns a sentence that says what was kept. */
    private String keep(PartitionLog log, long from, Storage storage, String folder, String name) {
        try {
            var roomBytes = Math.min(MAX_BYTES - tidy(storage), storage.usableBytes() / 2);
            storage.createDirectory(folder);
            var keptEnd = copy(log, from, storage.open(name), roomBytes);
            var path = storage.location() + "/" + name;
            if (keptEnd == from) {
                storage.delete(name);
                return "They are not kept, because the disk or the folder " + FOLDER + " is too full";
            }
            for (var each : List.of(folder, FOLDER, "")) {
                storage.forceDirectory(each);
            }
            return keptEnd == log.offsets().logEndOffset() ? "They are kept in " + path
                    : "Only those before " + keptEnd + " are kept, in " + path
                            + ": there is no more room, or the log is damaged";
        } catch (IOException e) {
            return "Some or all of them are not kept in " + storage.location() + "/" + name + ": " + e;
        }
    }

    /** Copies as many complete batches as there is room for, and releases the file. Returns the offset after them. */
    private static long copy(PartitionLog log, long from, StorageFile copy, long roomBytes) throws IOException {
        try (copy) {
            var next = from;
            int size;
            do {
                var bytes = read(log, next, roomBytes - copy.size());
                size = 0;
                while (size < bytes.limit() && BatchValidator.inspect(bytes, size, bytes.limit()).isWhole()) {
                    var header = BatchHeader.read(bytes, size);
                    size += header.sizeInBytes();
                    next = header.nextOffset();
                }
                copy.append(bytes.limit(size));
            } while (size > 0);
            copy.force();
            return next;
        }
    }

    /** Returns some batches, of which the last may be incomplete; none at the end of the log. */
    private static ByteBuffer read(PartitionLog log, long from, long roomBytes) throws IOException {
        var end = log.offsets().logEndOffset();
        var slice = from < end && roomBytes > 0 ? log.read(from, CHUNK_BYTES, true, end).orElse(null) : null;
        return slice == null ? ByteBuffer.allocate(0) : slice.readAndRelease(roomBytes);
    }

    // ---- the bounds ----

    /** Deletes the copies that are a week old: now, and then every hour. */
    public void deleteOldFiles() {
        for (var directory : logs.directories()) {
            try {
                tidy(directory.storage());
            } catch (IOException e) {
                LOG.warn("cannot delete old files in {}/{}: {}", directory.storage().location(), FOLDER, e.toString());
            }
        }
        logs.later(CHECK_INTERVAL_MS, this::deleteOldFiles);
    }

    /** Deletes the old copies in a data directory, and returns the size of the others. Leaves an operator's files alone. */
    private long tidy(Storage storage) throws IOException {
        var bytes = 0L;
        for (var partition : storage.exists(FOLDER) ? storage.list(FOLDER) : List.<String>of()) {
            var folder = FOLDER + "/" + partition;
            if (partition.matches(".+-\\d+")) {
                for (var name : storage.list(folder)) {
                    bytes += tidy(storage, folder, name);
                }
                if (storage.list(folder).isEmpty()) {
                    storage.delete(folder);
                }
            }
        }
        return bytes;
    }

    private long tidy(Storage storage, String folder, String name) throws IOException {
        var time = FILE.matcher(name);
        if (!time.matches()) {
            return 0;
        }
        if (clock.wallMs() - Long.parseLong(time.group(1)) > KEPT_MS) {
            storage.delete(folder + "/" + name);
            LOG.info("deleted {}/{}/{}, because it is a week old", storage.location(), folder, name);
            return 0;
        }
        if (time.group(2) != null) {
            return 0;                                           // one segment that a start has kept would use up all the room
        }
        var file = storage.open(folder + "/" + name);
        var bytes = file.size();
        file.release();
        return bytes;
    }
}
