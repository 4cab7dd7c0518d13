package minibroker.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import minibroker.segment.HeaderVisitor;
import minibroker.segment.Segment;
import minibroker.segment.SegmentSlice;
import minibroker.segment.TimestampAndOffset;
import org.apache.kafka.common.TopicIdPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The log of one partition on one broker: consecutive segments, and the offsets that determine who may read what.
 *
 * <pre>
 *      | 0 ....... 119 | 120 ...... 259 | 260 .... 300 |        segments
 *           ^                    ^               ^     ^
 *      logStartOffset    lastStableOffset   highWatermark   logEndOffset
 * </pre>
 *
 * <p>Invariants. Offsets only grow, and a record never changes its offset. There are no gaps between segments. An append that
 * is rejected or fails changes nothing. After the process was killed, everything that was appended is still there. After a
 * power loss, the log is a prefix of what it was, and no shorter than {@link #recoveryPoint}.
 *
 * <p>The event-loop thread owns it. The worker does the slow disk work, such as forcing a closed segment. {@link LogDirectory}
 * creates it. Kafka: {@code UnifiedLog}.
 */
public final class PartitionLog {
    private static final Logger LOG = LoggerFactory.getLogger(PartitionLog.class);

    private final TopicIdPartition partition;
    private final LocalLog local;
    private final DerivedStates derivedStates;
    private final AppendBatches batches = new AppendBatches();
    private final List<Consumer<PartitionLog>> listeners = new ArrayList<>();
    private LogOffsets offsets;
    private boolean closed;

    private PartitionLog(TopicIdPartition partition, LocalLog local, DerivedStates derivedStates, SavedOffsets saved) {
        this.partition = partition;
        this.local = local;
        this.derivedStates = derivedStates;
        this.offsets = saved.offsetsWithin(local.startOffset(), local.endOffset());
    }

    /**
     * Opens the log in the directory of {@code files}, which must exist and may be empty, and repairs the damage of a crash.
     *
     * @param saved     the checkpointed offsets of this log
     * @param neededEnd throws if the log would end before this offset; 0 accepts any loss
     */
    static PartitionLog open(TopicIdPartition partition, LogFiles files, BackgroundTasks background, List<DerivedState> states,
            LogSettings settings, SavedOffsets saved, long neededEnd, RecoveryPoint.Guard guard) throws IOException {
        var segments = SegmentRecovery.run(files, settings, saved.recoveryPoint(), saved.logStartOffset(), neededEnd);
        var derivedStates = new DerivedStates(states);
        var local = new LocalLog(files, background, segments, settings, guard, derivedStates::rolled);
        try {
            var log = new PartitionLog(partition, local, derivedStates, saved);
            log.begin(saved.logStartOffset());
            return log;
        } catch (IOException | RuntimeException e) {
            local.release();
            throw e;
        }
    }

    private void begin(long savedLogStart) throws IOException {
        if (savedLogStart > local.endOffset()) {              // the power failed before the deleted records had been forced
            LOG.warn("{} ends at offset {}, before its checkpointed start {}. All records are removed; it continues at {}",
                    local.directory(), local.endOffset(), savedLogStart, savedLogStart);
            truncateFullyAndStartAt(savedLogStart);
        }
        catchUp(offsets.logStartOffset(), offsets.highWatermark());
    }

    public TopicIdPartition partition() {
        return partition;
    }

    /** Returns the current offsets as an immutable value. */
    public LogOffsets offsets() {
        return offsets;
    }

    public LogSettings settings() {
        return local.settings();
    }

    public long sizeBytes() {
        return local.segments().sizeBytes();
    }

    /** Returns a live view of the segments, oldest first. The last one is active. */
    public List<Segment> segments() {
        return local.segments().all();
    }

    /** Returns the offset before which everything survives a power loss. */
    public long recoveryPoint() {
        return local.recoveryPoint().offset();
    }

    /** Calls {@code listener} whenever one of the offsets has changed. Listeners are called in the order of registration. */
    public void onOffsetsMoved(Consumer<PartitionLog> listener) {
        listeners.add(listener);
    }

    /** Replaces the settings. This does not change what is already in the log. */
    public void reconfigure(LogSettings settings) {
        local.reconfigure(settings);
    }

    // --- appending

    /**
     * Appends all batches with one write, or none of them.
     *
     * <p>On a leader (for every origin except REPLICATION), the batches get the next offsets, {@code leaderEpoch} and, with
     * {@code LogAppendTime}, the broker's time. These are written into {@code bytes} itself. On a follower, the batches stay as
     * they are. The CRC of batches from a client or a leader is checked here, and not again when a consumer fetches them.
     *
     * @param bytes the batches, between its position and its limit; the position does not change
     * @throws IOException if the disk rejects the write; the log did not change. Also if the write succeeds, but a force that
     *     {@code flush.messages} requires fails; then the batches stay in the log without an acknowledgement, and it accepts no
     *     more appends
     */
    public AppendResult append(ByteBuffer bytes, AppendOrigin origin, int leaderEpoch, long nowMs) throws IOException {
        requireOpen();
        var result = batches.examine(bytes, origin, settings(), nowMs);
        if (result.isEmpty()) {
            result = batches.place(origin, offsets.logEndOffset(), leaderEpoch);
        }
        if (result.isEmpty() && origin.assignsOffsets()) {
            result = batches.admit(derivedStates, origin);
        }
        return result.isPresent() ? result.get() : write(bytes, origin, nowMs);
    }

    private AppendResult write(ByteBuffer bytes, AppendOrigin origin, long nowMs) throws IOException {
        var stampsTime = origin.assignsOffsets() && settings().logAppendTime();
        if (origin.assignsOffsets()) {
            batches.stamp(bytes, stampsTime, nowMs);
        }
        var complete = bytes.duplicate().limit(bytes.position() + batches.sizeInBytes());
        updateDerivedStates(local.append(complete, batches, nowMs));
        var appended = new AppendResult.Appended(batches.baseOffset(), batches.nextOffset(), stampsTime ? nowMs : -1);
        offsetsAre(offsets.logStartOffset(), offsets.highWatermark());
        local.recoveryPoint().appended(settings());
        return appended;
    }

    private void updateDerivedStates(int firstPosition) {
        var segmentBaseOffset = local.segments().active().baseOffset();
        var position = firstPosition;
        for (int i = 0; i < batches.headers().size(); i++) {
            var header = batches.headers().get(i);
            derivedStates.appended(header, segmentBaseOffset, position);
            position += header.sizeInBytes();
        }
    }

    // --- reading

    /**
     * Returns a slice that starts with the batch that contains {@code fromOffset}, or with the next one if compaction has left a
     * gap there. It ends at the end of its segment at the latest; to read on, call this again with the next offset. The caller
     * must have checked {@code fromOffset} against {@link #offsets}, and must release the slice's file.
     *
     * @param minOneBatch whether the first batch is included completely even if it is larger than {@code maxBytes} (KIP-74)
     * @param upToOffset  exclusive: the batch with this offset, and all after it, are left out
     * @return empty if there is nothing to read within these limits
     */
    public Optional<SegmentSlice> read(long fromOffset, int maxBytes, boolean minOneBatch, long upToOffset) throws IOException {
        return local.read(fromOffset, maxBytes, minOneBatch, upToOffset);
    }

    /** Returns the first record whose timestamp is at least {@code timestampMs}. It may be after the high watermark. */
    public Optional<TimestampAndOffset> findByTimestamp(long timestampMs) throws IOException {
        return local.findByTimestamp(timestampMs, offsets.logStartOffset());
    }

    /** Returns the record with the largest timestamp, or the first of them if there are several. */
    public Optional<TimestampAndOffset> maxTimestamp() throws IOException {
        return local.maxTimestamp(offsets.logStartOffset());
    }

    /** Visits the headers from the batch that contains {@code fromOffset}, or the first one after it, to the end. */
    public void forEachHeader(long fromOffset, HeaderVisitor visitor) throws IOException {
        local.forEachHeader(fromOffset, visitor);
    }

    public List<AbortedTransaction> abortedBetween(long from, long to) {
        return derivedStates.abortedBetween(from, to);
    }

    /** Returns the last offsets of batches that compaction must keep, even if none of their records is needed. */
    public LongStream neededBatches() {
        return derivedStates.neededBatches();
    }

    // --- high watermark, log start and retention

    /** Moves the high watermark forward, because all records before {@code offset} are on every in-sync replica. */
    public void advanceHighWatermark(long offset) {
        var reachable = Math.min(offset, offsets.logEndOffset());
        if (reachable > offsets.highWatermark()) {
            offsetsAre(offsets.logStartOffset(), reachable);
        }
    }

    /**
     * Raises the log start, so records before {@code offset} can no longer be read. Segments that end there or earlier are
     * removed, except the active one. If they are many, that takes several turns.
     *
     * @return false if the log already starts there or later
     * @throws IllegalStateException if {@code offset} is after the high watermark, because uncommitted records cannot be deleted;
     *     nothing was changed
     */
    public boolean raiseLogStart(long offset) throws IOException {
        requireOpen();
        if (offset <= offsets.logStartOffset()) {
            return false;
        }
        if (offset > offsets.highWatermark()) {
            throw new IllegalStateException("broken invariant: %s cannot start at %d, after its high watermark"
                    .formatted(this, offset));
        }
        startsAt(offset);
        local.removeBelow(offset);
        return true;
    }

    /** Sets the log start, and reports it to the derived states and the listeners. Removes no files. */
    private void startsAt(long offset) {
        derivedStates.logStartRaised(offset);
        offsetsAre(offset, offsets.highWatermark());
    }

    /**
     * Removes segments that are too old or exceed the size limit, and those that end before the log start. Also starts a new
     * segment if the active one is too old.
     *
     * @return the number of expired segments
     */
    public int applyRetention(long nowMs) throws IOException {
        requireOpen();
        var expired = settings().deleting() ? expired(nowMs) : 0;
        try {
            local.rollIfDue(expired, nowMs);
        } finally {                                           // a full disk may reject the new segment, but needs the removal
            removeOldest(Math.min(expired, local.segments().size() - 1));
        }
        return expired;
    }

    /** Returns how many segments have expired. An empty active one never does, because the next record goes there. */
    private int expired(long nowMs) throws IOException {
        var segments = local.segments();
        return Math.min(local.expired(offsets, nowMs), segments.active().isEmpty() ? segments.size() - 1 : segments.size());
    }

    private void removeOldest(int count) throws IOException {
        if (!raiseLogStart(local.segments().get(count).baseOffset())) {
            local.removeBelow(offsets.logStartOffset());
        }
    }

    // --- truncation

    /**
     * Removes every batch that contains {@code offset} or a later one. A follower does this if its log differs from its leader's.
     * It is rare, so the event loop waits for the disk: the truncation must be durable before new batches are written.
     */
    public void truncateTo(long offset) throws IOException {
        requireOpen();
        if (offset >= offsets.logEndOffset()) {
            return;
        }
        var newEnd = local.endIfTruncatedTo(offset);
        if (newEnd <= local.startOffset()) {
            truncateFullyAndStartAt(newEnd);
            return;
        }
        local.truncateTo(newEnd);
        catchUp(Math.min(offsets.logStartOffset(), newEnd), Math.min(offsets.highWatermark(), newEnd));
    }

    /** Removes everything. The empty log continues at {@code offset}. For a follower that is too far behind or ahead. */
    public void truncateFullyAndStartAt(long offset) throws IOException {
        requireOpen();
        local.truncateFullyAndStartAt(offset);
        derivedStates.forgetAll(offset);
        offsets = new LogOffsets(offset, offset, offset, offset);
        tellListeners();
    }

    // --- compaction

    /** Creates an empty segment outside this log, for {@link #replaceSegments}. */
    public Segment newCleanedSegment(long baseOffset) throws IOException {
        requireOpen();
        return local.newCleanedSegment(baseOffset);
    }

    /**
     * Replaces the segments {@code old} with {@code fresh} atomically, even if the broker crashes.
     *
     * @param old   consecutive closed segments of this log
     * @param fresh sealed segments from {@link #newCleanedSegment} that cover the same offsets without gaps. Each must end with a
     *     batch, so that recovery can distinguish a cleaned log from one with a gap
     */
    public void replaceSegments(List<Segment> old, List<Segment> fresh) throws IOException {
        requireOpen();
        local.replaceSegments(List.copyOf(old), List.copyOf(fresh));
        fresh.forEach(segment -> derivedStates.compacted(segment.baseOffset()));
    }

    // --- closing

    /** Forces everything to disk and closes the log, for a clean shutdown. */
    void close() throws IOException {
        local.recoveryPoint().forceNow();
        closed = true;
        local.close();
    }

    /** Releases the files without writing anything. */
    void release() {
        closed = true;
        local.release();
    }

    private void requireOpen() throws IOException {
        if (closed) {
            throw new IllegalStateException("broken invariant: " + this + " is closed");
        }
        local.recoveryPoint().requireSound();
    }

    // --- offsets

    /** Updates the derived states after the log was opened or truncated. Until then, no record counts as stable. */
    private void catchUp(long logStartOffset, long highWatermark) throws IOException {
        offsets = new LogOffsets(logStartOffset, logStartOffset, highWatermark, local.endOffset());
        derivedStates.catchUp(local.segments(), offsets);
        offsets = offsetsNow(logStartOffset, highWatermark);
        tellListeners();
    }

    /** Sets the offsets, and notifies the listeners if one of the four has changed. */
    private void offsetsAre(long logStartOffset, long highWatermark) {
        var now = offsetsNow(logStartOffset, highWatermark);
        if (now.differsFrom(offsets)) {
            offsets = now;
            tellListeners();
        }
    }

    private LogOffsets offsetsNow(long logStartOffset, long highWatermark) {
        var lastStableOffset = Math.max(logStartOffset, derivedStates.lastStableOffset(highWatermark));
        return new LogOffsets(logStartOffset, lastStableOffset, highWatermark, local.endOffset());
    }

    private void tellListeners() {
        for (int i = 0; i < listeners.size(); i++) {
            listeners.get(i).accept(this);
        }
    }

    @Override
    public String toString() {
        return "PartitionLog(%s, %s)".formatted(local.directory(), offsets);
    }
}
