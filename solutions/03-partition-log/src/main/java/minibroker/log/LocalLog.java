package minibroker.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import minibroker.record.BatchFormat;
import minibroker.record.BatchHeader;
import minibroker.record.BatchValidator;
import minibroker.segment.DamagedFileException;
import minibroker.segment.HeaderVisitor;
import minibroker.segment.Segment;
import minibroker.segment.SegmentSlice;
import minibroker.segment.TimestampAndOffset;

/**
 * The segments of one log. Appends to the last one, reads from all of them, and removes segments at both ends.
 * {@link PartitionLog} decides which offsets may be read.
 *
 * <pre>
 *   first                                             active
 *   | 0 ....... 119 | 120 ...... 259 | 260 .... 300 |          append and roll here ▶
 *   retention removes here ▶              ◀ truncation removes here
 * </pre>
 *
 * <p>Invariant: there are no gaps between segments, neither in memory nor, after any crash, on disk once the log has been
 * opened again. Event-loop thread only. Kafka: {@code LocalLog}.
 */
final class LocalLog {
    private final LogFiles files;
    private final BackgroundTasks background;
    private final SegmentList segments;
    private final RecoveryPoint recoveryPoint;
    private final OldSegments oldSegments;
    private final RollRule rollRule;
    private final LongConsumer whenRolled;
    private LogSettings settings;
    private long earlierAgeMs;               // of the active segment, at the moment from which the roll rule counts

    /** @param whenRolled receives the base offset of each new segment, before any other code learns of its batches */
    LocalLog(LogFiles files, BackgroundTasks background, SegmentList segments, LogSettings settings, RecoveryPoint.Guard guard,
            LongConsumer whenRolled) {
        this.files = files;
        this.background = background;
        this.segments = segments;
        this.settings = settings;
        this.whenRolled = whenRolled;
        this.recoveryPoint = new RecoveryPoint(files, segments, background, guard);
        this.oldSegments = new OldSegments(files, segments, background, () -> settings().fileDeleteDelayMs());
        this.rollRule = new RollRule(background.env(), settings);
        this.earlierAgeMs = ageByTimestampsMs();
    }

    String directory() {
        return files.directory();
    }

    SegmentList segments() {
        return segments;
    }

    RecoveryPoint recoveryPoint() {
        return recoveryPoint;
    }

    long startOffset() {
        return segments.first().baseOffset();
    }

    long endOffset() {
        return segments.active().nextOffset();
    }

    LogSettings settings() {
        return settings;
    }

    void reconfigure(LogSettings newSettings) {
        if (!newSettings.compactsLike(settings)) {
            settleSwap();
        }
        if (newSettings.flushMs() < settings.flushMs()) {
            recoveryPoint.flushMsLowered();
        }
        settings = newSettings;
        rollRule.reconfigure(newSettings);
    }

    /** Keeps the old segments if a compaction is about to replace them. */
    private void settleSwap() {
        try {
            files.settleSwap();
        } catch (IOException e) {                     // the swap is given up anyway, and repeats this when it ends
            background.cleanUpFailed("end a compaction in", directory(), e);
        }
    }

    // --- appending

    /** Appends the batches to the active segment, or to a new one if that is due. Returns their position in the segment. */
    int append(ByteBuffer bytes, AppendBatches batches, long nowMs) throws IOException {
        recoveryPoint.beforeAppend();
        if (rollRule.isDue(segments.active(), batches, nowMs)) {
            return appendToNewSegment(bytes, batches);
        }
        var position = segments.active().append(bytes, batches.headers());
        prepareFirstRoll(position);
        return position;
    }

    /**
     * Lets the worker force the name of the first segment when that becomes half full. Otherwise {@link LogFiles#create} would do
     * it on the event loop, and could wait until all records of the segment are on disk.
     */
    private void prepareFirstRoll(long bytesBefore) {
        var half = settings.segmentBytes() / 2;
        if (segments.size() == 1 && bytesBefore < half && segments.active().sizeBytes() >= half) {
            recoveryPoint.forceNamesLater();
        }
    }

    /** Adds the new segment to the log only after the append has succeeded, so a full disk leaves no trace. */
    private int appendToNewSegment(ByteBuffer bytes, AppendBatches batches) throws IOException {
        segments.active().seal();
        var fresh = files.create(endOffset(), settings);
        int position;
        try {
            position = fresh.append(bytes, batches.headers());
        } catch (IOException | RuntimeException e) {
            fresh.delete();
            throw e;
        }
        rolledTo(fresh);
        return position;
    }

    /** Starts a new segment without appending anything. */
    private void roll() throws IOException {
        segments.active().seal();
        rolledTo(files.create(endOffset(), settings));
    }

    /** Makes {@code fresh} the active segment, reports that, and lets the worker force the segments before it. */
    private void rolledTo(Segment fresh) {
        segments.add(fresh);
        rollRule.begun();
        earlierAgeMs = 0;
        whenRolled.accept(fresh.baseOffset());
        recoveryPoint.forceClosedLater();
    }

    // --- reading

    /** See {@link PartitionLog#read}. If compaction (lab 11) has emptied the end of a segment, the next one is read. */
    Optional<SegmentSlice> read(long fromOffset, int maxBytes, boolean minOneBatch, long upToOffset) throws IOException {
        var index = segments.indexOf(fromOffset);
        while (index < segments.size() - 1 && segments.get(index).nextOffset() <= fromOffset) {
            index++;
        }
        return readFrom(segments.get(index), fromOffset, maxBytes, minOneBatch, upToOffset);
    }

    /** Returns a slice of this segment, or empty if the limits leave nothing. */
    private Optional<SegmentSlice> readFrom(Segment segment, long fromOffset, int maxBytes, boolean minOneBatch,
            long upToOffset) throws IOException {
        var slice = segment.read(fromOffset, maxBytes, minOneBatch, upToOffset);
        if (slice.isPresent() && slice.get().size() == 0) {
            slice.get().file().release();
            return Optional.empty();
        }
        if (slice.isPresent() && segment != segments.active()) {
            requireHeader(slice.get());
        }
        return slice;
    }

    /**
     * Releases the slice and throws, unless it starts with a batch. A segment finds its last append without reading it, which is
     * right for new records. But in a closed segment, that append can be old, and the file may have been damaged since.
     */
    private static void requireHeader(SegmentSlice slice) throws IOException {
        var file = slice.file();
        var header = ByteBuffer.allocate(BatchFormat.HEADER_BYTES);
        try {
            file.read(header, slice.position());
            if (header.hasRemaining() || !BatchValidator.frame(BatchHeader.read(header, 0), slice.size()).isWhole()) {
                throw new DamagedFileException(file.name() + " is damaged: no batch starts at position " + slice.position());
            }
        } catch (IOException e) {
            file.release();
            throw e;
        }
    }

    Optional<TimestampAndOffset> findByTimestamp(long timestampMs, long fromOffset) throws IOException {
        for (var segment : segments.all()) {
            var found = segment.findByTimestamp(timestampMs, fromOffset);
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    Optional<TimestampAndOffset> maxTimestamp(long fromOffset) throws IOException {
        var readable = segments.all().subList(segments.indexOf(fromOffset), segments.size());
        var youngest = readable.get(0);
        for (var segment : readable) {
            youngest = segment.maxTimestamp() > youngest.maxTimestamp() ? segment : youngest;
        }
        return youngest.findByTimestamp(youngest.maxTimestamp(), fromOffset);
    }

    /** See {@link PartitionLog#forEachHeader}. */
    void forEachHeader(long fromOffset, HeaderVisitor visitor) throws IOException {
        for (int i = segments.indexOf(fromOffset); i < segments.size(); i++) {
            segments.get(i).forEachHeader(fromOffset, visitor);
        }
    }

    // --- removing old segments

    /** Returns how many of the oldest segments have expired. */
    int expired(LogOffsets offsets, long nowMs) throws IOException {
        return new ExpiredSegments(files, segments, settings, offsets, nowMs).count();
    }

    /** Starts a new segment if all segments have expired, or if the active one is too old. */
    void rollIfDue(int expired, long nowMs) throws IOException {
        var laterMs = Math.min(nowMs, Long.MAX_VALUE - earlierAgeMs) + earlierAgeMs;
        if (expired == segments.size() || rollRule.isOld(segments.active(), laterMs)) {
            roll();
        }
    }

    /**
     * Returns the age of an active segment that a start or a truncation has left, or 0 if it has no timestamps. A new segment
     * ages by the clock instead, because otherwise each retention check would close it while old records are being written.
     */
    private long ageByTimestampsMs() {
        var active = segments.active();
        var sinceMs = active.firstBatchTimestamp() >= 0 ? active.firstBatchTimestamp() : active.maxTimestamp();
        return sinceMs < 0 ? 0 : Math.max(0, background.nowMs() - sinceMs);
    }

    /** See {@link OldSegments#removeBelow}. */
    void removeBelow(long offset) throws IOException {
        oldSegments.removeBelow(offset);
    }

    private void deleteLater(List<LogFiles.RemovedFiles> gone) {
        if (!gone.isEmpty()) {
            background.deleteLater(files, gone, settings.fileDeleteDelayMs());
        }
    }

    // --- truncation

    /**
     * Returns where the log would end if it were truncated to {@code offset}. That is earlier if the offset is inside a batch,
     * which can only be removed completely, or in a gap that compaction has left.
     */
    long endIfTruncatedTo(long offset) throws IOException {
        var segment = segments.get(segments.indexOf(offset));
        var newEnd = new long[] {segment.baseOffset()};
        segment.forEachHeader(segment.baseOffset(), (header, position) -> {
            if (header.nextOffset() <= offset) {
                newEnd[0] = header.nextOffset();
            }
        });
        return newEnd[0];
    }

    /** Truncates the log to {@code newEnd}, which is after its start. Forces this, so that removed batches cannot reappear. */
    void truncateTo(long newEnd) throws IOException {
        oldSegments.stop();
        recoveryPoint.beforeTruncation(segments.get(segments.indexOf(newEnd)).baseOffset(), newEnd);
        var gone = new ArrayList<LogFiles.RemovedFiles>();
        while (segments.active().baseOffset() >= newEnd) {        // the last one first, so a crash leaves no gap
            gone.add(files.remove(segments.active()));
            segments.removeLast();
        }
        files.forceNames();
        deleteLater(gone);
        segments.active().truncateTo(newEnd);
        segments.active().force();
        rollRule.begun();
        earlierAgeMs = ageByTimestampsMs();
    }

    /** Removes all segments. The log is then empty and continues at {@code offset}. */
    void truncateFullyAndStartAt(long offset) throws IOException {
        oldSegments.stop();
        recoveryPoint.beforeStartOver(offset);
        var gone = new ArrayList<LogFiles.RemovedFiles>();
        for (int i = segments.size() - 1; i > 0; i--) {
            gone.add(files.remove(segments.get(i)));
        }
        files.forceNamesNow();                     // the first one last: what a crash leaves begins where the log did
        gone.add(files.remove(segments.first()));
        files.forceNamesNow();
        segments.startOverWith(files.create(offset, settings));
        recoveryPoint.startedOverAt(offset);
        deleteLater(gone);
        rollRule.begun();
        earlierAgeMs = 0;
    }

    // --- replacing segments

    Segment newCleanedSegment(long baseOffset) throws IOException {
        return new SegmentSwap(files).newCleaned(baseOffset, settings);
    }

    void replaceSegments(List<Segment> old, List<Segment> fresh) throws IOException {
        requireSameOffsets(old, fresh);
        var swap = new SegmentSwap(files);
        try {
            swap.commit(old, fresh);
        } catch (IOException e) {
            swap.abandon();
            throw e;
        }
        var gone = swap.apply(old, fresh);
        var reopened = new ArrayList<Segment>();
        for (var segment : fresh) {
            reopened.add(files.open(segment.baseOffset(), settings));
        }
        segments.replace(old, reopened);
        deleteLater(gone);
    }

    private void requireSameOffsets(List<Segment> old, List<Segment> fresh) {
        var at = segments.all().indexOf(old.get(0));
        var follow = at >= 0 && at + old.size() < segments.size()
                && segments.all().subList(at, at + old.size()).equals(old);
        var next = old.get(0).baseOffset();
        for (var segment : fresh) {
            follow &= segment.baseOffset() == next;
            next = segment.nextOffset();
        }
        if (!follow || next != old.get(old.size() - 1).nextOffset()) {
            throw new IllegalStateException("broken invariant: %s cannot replace %s in %s".formatted(fresh, old, directory()));
        }
    }

    // --- closing

    /** Completes the index files and releases all files. */
    void close() throws IOException {
        recoveryPoint.stop();
        oldSegments.stop();
        for (var segment : segments.all()) {
            segment.close();
        }
    }

    /** Releases all files without writing, because a log may be deleted while the disk is full. */
    void release() {
        recoveryPoint.stop();
        oldSegments.stop();
        segments.all().forEach(Segment::release);
    }
}
