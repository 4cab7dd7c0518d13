package minibroker.log;

import java.io.IOException;
import java.util.List;
import minibroker.segment.Segment;
import minibroker.segment.SegmentNames;
import minibroker.segment.SoundBatches;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the sound batches that {@link SegmentRecovery} removes from a log, so that an operator can send them again. Layer 28
 * deletes the files after a week. Kafka keeps nothing.
 *
 * <pre>
 *   cut-records/readings-0/00000000000000000260.1798378800000.salvaged.log      an offset, and the time of the start
 * </pre>
 *
 * @param isOnlyCopy true if the log has no other replica. Then it is not cut unless the batches are kept. Other logs need room
 *     to copy the leader's batches, which comes first
 * @param forcedEnd  the log had reached at least this offset
 * @param states     those of the log, from whose files {@link GapFiller} gets lost markers
 */
record Salvage(boolean isOnlyCopy, long nowMs, long forcedEnd, List<DerivedState> states) {
    private static final Logger LOG = LoggerFactory.getLogger(Salvage.class);

    /** Copies the sound batches after the first damaged one of this segment, if there are any. */
    void keepTail(LogFiles files, Segment segment) throws IOException {
        var soundEnd = segment.soundEnd();
        if (soundEnd == segment.nextOffset() && !segment.needsRecovery()) {
            return;
        }
        var batches = new SoundBatches(segment.file(), segment.baseOffset());
        var end = segment.baseOffset();
        while (end < soundEnd && batches.next()) {
            end = batches.header().nextOffset();
        }
        if (batches.next() && hasRoom(files, segment.file().size())) {
            var name = newName(files, batches.header().baseOffset());
            copy(batches, files, name);
            files.storage().forceDirectory(folder(files));
            LOG.warn("{} is damaged at offset {}. The sound batches after the damage in its segment are kept in {}/{}",
                    files.directory(), soundEnd, files.storage().location(), name);
        }
    }

    private static void copy(SoundBatches batches, LogFiles files, String name) throws IOException {
        var copy = files.storage().open(name);
        try (copy) {
            do {
                copy.append(batches.bytes());
            } while (batches.next());
            copy.force();
        } catch (IOException e) {
            files.storage().delete(name);                      // the next attempt makes another copy
            throw e;
        }
    }

    /** Takes the log files of these segments out of their folder, and releases them. Their other files become leftovers. */
    void moveAway(LogFiles files, List<Segment> segments) throws IOException {
        var bytes = segments.stream().mapToLong(segment -> segment.file().size()).sum();
        var isKept = bytes > 0 && hasRoom(files, bytes);
        for (var segment : segments) {
            var path = files.path(SegmentNames.of(segment.baseOffset(), SegmentNames.LOG));
            segment.release();
            files.storage().rename(path, isKept ? newName(files, segment.baseOffset()) : path + SegmentNames.DELETED);
        }
        if (isKept) {
            files.storage().forceDirectory(folder(files));
            LOG.warn("The removed segments are kept in {}/{}", files.storage().location(), folder(files));
        }
        files.forceNames();
    }

    private boolean hasRoom(LogFiles files, long bytes) throws IOException {
        var hasRoom = isOnlyCopy || bytes <= files.storage().usableBytes() / 2;
        if (!hasRoom) {
            LOG.warn("What recovery removes from {} is not kept, because the disk is too full", files.directory());
        }
        return hasRoom;
    }

    /** Returns the path for a new file, whose folder is durable. */
    private String newName(LogFiles files, long offset) throws IOException {
        files.storage().createDirectory(folder(files));
        files.storage().forceDirectory(LogDirectory.CUT_RECORDS);
        files.storage().forceDirectory("");
        return folder(files) + "/" + SegmentNames.of(offset, "." + nowMs + ".salvaged" + SegmentNames.LOG);
    }

    private static String folder(LogFiles files) {
        return LogDirectory.CUT_RECORDS + "/" + files.directory();
    }
}
