package minibroker.quorum;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import minibroker.election.OffsetAndEpoch;
import minibroker.log.AppendOrigin;
import minibroker.log.AppendResult;
import minibroker.log.PartitionLog;
import minibroker.runtime.Environment;
import minibroker.runtime.EventLoop;
import minibroker.segment.SegmentSlice;
import org.apache.kafka.common.protocol.Errors;

/**
 * The metadata log of one node, with what Raft needs to know about it: which epochs wrote it, and how much of it is on disk.
 *
 * <pre>
 *   epoch   1 1 1 3 3 4 4 4 4
 *   offset  0 1 2 3 4 5 6 7 8 | logEnd
 *                 ^ committed ^ forcedEnd
 * </pre>
 *
 * <p><b>Invariant:</b> a node tells the others only about records before {@link #forcedEnd}, because it must still have them
 * after a power loss.
 */
final class QuorumLog implements ReplicatedLog {
    private static final long RETRY_MS = 1_000;

    private final PartitionLog log;
    private final SnapshotFiles snapshots;
    private final Environment env;
    private final EventLoop loop;
    private final TreeMap<Integer, Long> epochStarts = new TreeMap<>();
    private final TreeMap<Integer, Long> beganMs = new TreeMap<>();                 // by epoch
    private final Runnable onForced;
    private long forcedEnd;
    private long committedEnd;                          // in the quorum; it may be after forcedEnd
    private int truncations;                            // a force that began before a truncation does not cover what follows it
    private boolean forcing;
    private QuorumObserver observer = QuorumObserver.NONE;

    /** @param onForced is called in later turns, whenever more of the log is on disk */
    QuorumLog(PartitionLog log, SnapshotFiles snapshots, Environment env, EventLoop loop, Runnable onForced) throws IOException {
        this.log = log;
        this.snapshots = snapshots;
        this.onForced = onForced;
        this.env = env;
        this.loop = loop;
        this.forcedEnd = log.offsets().logEndOffset();  // opening a log forces it,
        env.storage().forceDirectory("");               // but not the entry of its directory
        snapshots.endingAt(startOffset()).ifPresent(before -> epochStarts.put(before.epoch(), before.offset()));
        // A proposal follows only committed records. After a kill, that is more exact than the checkpoint
        commit(noteEpochs(log.offsets().logStartOffset()));
        if (epochStarts.isEmpty()) {
            throw new IOException("%s has no records, and the snapshot before it is missing".formatted(log));
        }
    }

    /** Returns the offset of the last proposal from {@code fromOffset} on, or 0. */
    private long noteEpochs(long fromOffset) throws IOException {
        var lastProposal = new long[1];
        log.forEachHeader(fromOffset, (header, position) -> {
            epochStarts.putIfAbsent(header.partitionLeaderEpoch(), header.baseOffset());
            if (header.isControl()) {
                beganMs.put(header.partitionLeaderEpoch(), header.maxTimestamp());
            } else {
                lastProposal[0] = header.baseOffset();
            }
        });
        return lastProposal[0];
    }

    /** Returns when an epoch began, by the clock of its leader; empty if its first record is not known. */
    Optional<Long> beganMs(int epoch) {
        return Optional.ofNullable(beganMs.get(epoch));
    }

    void observeWith(QuorumObserver newObserver) {
        observer = newObserver;
    }

    PartitionLog partitionLog() {
        return log;
    }

    @Override
    public long startOffset() {
        return log.offsets().logStartOffset();
    }

    @Override
    public OffsetAndEpoch end() {
        return new OffsetAndEpoch(log.offsets().logEndOffset(), epochStarts.lastKey());
    }

    long forcedEnd() {
        return forcedEnd;
    }

    long highWatermark() {
        return log.offsets().highWatermark();
    }

    @Override
    public Optional<OffsetAndEpoch> endOf(int epoch) {
        var entry = epochStarts.floorEntry(epoch);
        if (entry == null) {
            return Optional.empty();
        }
        var next = epochStarts.higherEntry(epoch);
        return Optional.of(new OffsetAndEpoch(next == null ? log.offsets().logEndOffset() : next.getValue(), entry.getKey()));
    }

    /** Returns true if this log has the same records as one that ends there. */
    boolean contains(OffsetAndEpoch end) {
        return endOf(end.epoch()).filter(known -> known.epoch() == end.epoch() && known.offset() >= end.offset()).isPresent();
    }

    @Override
    public OffsetAndEpoch latestSnapshot() {
        try {
            return snapshots.latest();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot list the snapshots of the metadata", e);
        }
    }

    // ---- writing ----

    /** Appends a batch of the leader. Returns {@code NONE}, or the reason why nothing was appended. */
    Errors append(ByteBuffer batch, int epoch) {
        try {
            var end = end().offset();
            var result = log.append(batch, AppendOrigin.QUORUM, epoch, env.clock().wallMs());
            noteEpochs(end);
            if (result instanceof AppendResult.Refused refused) {
                return refused.error();
            }
            observer.appended(end, end().offset());
            return Errors.NONE;
        } catch (IOException e) {
            return Errors.KAFKA_STORAGE_ERROR;
        }
    }

    @Override
    public void replicate(ByteBuffer batches) throws IOException {
        if (!batches.hasRemaining()) {
            return;
        }
        var end = end().offset();
        var result = log.append(batches, AppendOrigin.REPLICATION, 0, env.clock().wallMs());
        noteEpochs(end);
        if (result instanceof AppendResult.Refused refused) {
            throw new IOException("the leader's records were rejected: " + refused);
        }
        observer.fetched(end().offset() - end);
    }

    @Override
    public void truncateTo(long offset) throws IOException {
        if (offset < highWatermark()) {
            SplitHistory.end(loop, "the leader of the quorum lacks metadata that this node has committed");
            return;
        }
        truncations++;
        log.truncateTo(offset);
        var end = log.offsets().logEndOffset();
        epochStarts.tailMap(epochStarts.firstKey(), false).values().removeIf(start -> start >= end);
        forcedEnd = Math.min(forcedEnd, end);
    }

    /** Removes everything, and continues after a snapshot of the leader. */
    void startAfter(OffsetAndEpoch snapshot) throws IOException {
        truncations++;
        log.truncateFullyAndStartAt(snapshot.offset());
        epochStarts.clear();
        epochStarts.put(snapshot.epoch(), snapshot.offset());
        forcedEnd = snapshot.offset();
    }

    /** Removes the segments that end before {@code offset}. A snapshot contains their records, so they are committed. */
    void startAt(long offset) throws IOException {
        commit(offset);
        log.raiseLogStart(offset);
    }

    @Override
    public void commit(long offset) {
        committedEnd = Math.max(committedEnd, offset);
        observer.committed(committedEnd);
        log.advanceHighWatermark(Math.min(committedEnd, forcedEnd));
    }

    // ---- forcing ----

    @Override
    public boolean isForced() {
        return forcedEnd == log.offsets().logEndOffset();
    }

    /**
     * Forces the log to disk on the worker, and then calls {@code onForced}. If the disk fails, an exception
     * stops the node, because nobody knows what the disk contains. The others go on.
     */
    @Override
    public void force() {
        if (forcing || isForced()) {
            return;
        }
        forcing = true;
        try {
            var jobs = new ArrayList<Callable<Void>>();
            for (var segment : log.segments()) {
                if (segment.nextOffset() > forcedEnd) {
                    jobs.add(segment.forceJob());
                }
            }
            run(jobs);
        } catch (IOException e) {                       // the force has not begun, so no data is in doubt
            loop.schedule(RETRY_MS, this::forceAgain);
        }
    }

    private void run(List<Callable<Void>> jobs) {
        var end = log.offsets().logEndOffset();
        var truncationsBefore = truncations;
        env.worker().run(() -> {
            for (var job : jobs) {
                job.call();
            }
            return null;
        }, (nothing, failure) -> {
            if (failure != null) {
                throw new UncheckedIOException("the metadata log cannot be forced to disk", new IOException(failure));
            }
            if (truncations == truncationsBefore) {
                forcedEnd = Math.max(forcedEnd, end);
                commit(committedEnd);
            }
            forceAgain();
            onForced.run();
        });
    }

    private void forceAgain() {
        forcing = false;
        force();
    }

    // ---- reading ----

    /** Returns the records from {@code offset} on, or empty if there are none. The receiver releases the file. */
    Optional<SegmentSlice> read(long offset, int maxBytes) throws IOException {
        return log.read(offset, maxBytes, true, log.offsets().logEndOffset());
    }
}
