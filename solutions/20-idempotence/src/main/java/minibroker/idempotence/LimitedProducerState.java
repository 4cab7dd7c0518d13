package minibroker.idempotence;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import minibroker.idempotence.ProducerLimit.LastBatch;
import minibroker.log.AppendDecision;
import minibroker.log.AppendOrigin;
import minibroker.log.DerivedState;
import minibroker.log.StateSnapshots;
import minibroker.record.BatchHeader;
import minibroker.runtime.Storage;
import minibroker.segment.SegmentNames;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@link ProducerState} of one log in a broker: tells the {@link ProducerLimit} how old the last batch of each producer is.
 *
 * <p>The time at which a broker reads a batch says nothing about its age, because a start and a follower that catches up read old
 * batches, one log after the other. So the age comes from the log: <b>a batch was written at its timestamp, but not before the
 * batches that precede it.</b> Leader, follower and replay all find the same.
 *
 * <p>A client chooses its timestamps. The leader sees when one is wrong, and takes its own time instead. The others can only see
 * that one is in the future. They ignore it, because otherwise a producer that has ended would look younger than all that still
 * run. Loop thread only.
 */
final class LimitedProducerState implements DerivedState {
    private static final Logger LOG = LoggerFactory.getLogger(LimitedProducerState.class);
    private static final long CLOCK_TOLERANCE_MS = 10_000;
    private static final int KEPT_SNAPSHOTS = 3;
    private static final String FILE_SUFFIX = ".producers";

    private final KnownProducers.Shared shared;
    private final Storage storage;
    private final String directory;
    private final ProducerState state;
    private final ProducerLimit.Log log;
    private final TreeSet<Long> snapshotOffsets = new TreeSet<>();
    private List<Restored> restored;         // null unless a snapshot is being read
    private BatchHeader admitted;            // the last batch that this broker has accepted as the leader
    private BatchHeader current;             // the batch that is being added
    private long writtenMs;                  // of the last batch of any producer
    private long transactionsEndOffset;      // no batch or marker of a transaction ends after it

    private record Restored(ProducerEntry entry, long endOffset) {}

    LimitedProducerState(KnownProducers.Shared shared, Storage storage, String directory) {
        this.shared = shared;
        this.storage = storage;
        this.directory = directory;
        this.state = new ProducerState(shared.clock(), shared.expirationMs(), shared.limit(),
                new StateSnapshots(storage, directory, FILE_SUFFIX));
        this.log = shared.limit().add(directory, state, this::written);
    }

    /** Returns the producers that have not expired. The state forgets the others at its next batch, which may never come. */
    Stream<ProducerEntry> producers() {
        var oldest = shared.clock().wallMs() - shared.expirationMs().getAsLong();
        return shared.limit().producersOf(log)
                .filter(entry -> entry.lastTimestampMs() > oldest || shared.limit().isActive(entry, oldest, oldest));
    }

    /** Leaves the room of this log's producers to other logs. */
    void close() {
        state.truncatedTo(0);
        shared.limit().remove(log);
    }

    // ---- batches ----

    @Override
    public AppendDecision admit(BatchHeader batch, AppendOrigin origin) {
        var decision = state.admit(batch, origin);
        if (decision instanceof AppendDecision.Accepted && origin == AppendOrigin.CLIENT && isOfNewProducer(batch)) {
            var nowMs = shared.clock().wallMs();
            decision = shared.limit().hasRoom(nowMs) ? shared.postponed().admit(directory, batch, nowMs)
                    : shared.postponed().postpone(directory, batch, nowMs, shared.warnings().refused(directory, batch));
        }
        admitted = decision instanceof AppendDecision.Accepted ? batch : null;
        return decision;
    }

    /** Notes that the producer was told to send this batch again. */
    void postponed(BatchHeader batch) {
        if (isOfNewProducer(batch)) {
            shared.postponed().add(directory, batch, shared.clock().wallMs());
        }
    }

    private boolean isOfNewProducer(BatchHeader batch) {
        return batch.isIdempotent() && !log.knows(batch.producerId());
    }

    @Override
    public void appended(BatchHeader batch, long segmentBaseOffset, int position) {
        if (batch.isTransactional()) {
            transactionsEndOffset = batch.nextOffset();
        }
        shared.postponed().appended(directory, batch);
        current = batch;
        state.appended(batch, segmentBaseOffset, position);
    }

    private void written(ProducerEntry entry) {
        if (restored != null) {
            restored.add(new Restored(entry, SavedEntry.of(entry).endOffset()));
        } else {
            remember(entry, current.nextOffset(), current.maxTimestamp(), current == admitted);
        }
    }

    private void remember(ProducerEntry entry, long endOffset, long timestampMs, boolean isLeader) {
        var nowMs = shared.clock().wallMs();
        var isWrong = timestampMs > nowMs + CLOCK_TOLERANCE_MS || isLeader && timestampMs < nowMs - CLOCK_TOLERANCE_MS;
        if (!isWrong || isLeader) {
            writtenMs = Math.max(writtenMs, isWrong ? nowMs : timestampMs);
        }
        var isOpen = entry.lastTimestampMs() == Long.MAX_VALUE;
        shared.limit().remember(new LastBatch(log, entry, endOffset, writtenMs, nowMs, isOpen));
    }

    /** An entry cannot tell whether its transaction was open before the removed batches, so the log is replayed then. */
    @Override
    public void truncatedTo(long endOffset) {
        state.truncatedTo(endOffset < transactionsEndOffset ? 0 : endOffset);
        transactionsEndOffset = Math.min(transactionsEndOffset, endOffset);
        snapshotOffsets.tailSet(endOffset, false).clear();
        admitted = null;
        if (state.size() == 0) {
            writtenMs = 0;
        }
    }

    @Override
    public LongStream neededBatches() {
        return producers().mapToLong(ProducerEntry::neededBatch);
    }

    // ---- snapshots ----

    /** The limit needs the producers of a snapshot in the order of their last batches, so they are collected and sorted. */
    @Override
    public long savedUpTo(long logEndOffset) {
        var entries = new ArrayList<Restored>();
        restored = entries;
        var offset = state.savedUpTo(logEndOffset);
        restored = null;
        if (!entries.isEmpty()) {
            transactionsEndOffset = offset;
            snapshotOffsets.add(offset);
        }
        entries.sort(Comparator.comparingLong(Restored::endOffset));
        entries.forEach(each -> remember(each.entry(), each.endOffset(), each.entry().lastTimestampMs(), false));
        return offset;
    }

    /** Each snapshot repeats all producers, so only the newest ones are kept. A truncation before them replays the whole log. */
    @Override
    public void rolled(long newBaseOffset) {
        state.rolled(newBaseOffset);
        snapshotOffsets.add(newBaseOffset);
        while (snapshotOffsets.size() > KEPT_SNAPSHOTS) {
            var file = directory + "/" + SegmentNames.of(snapshotOffsets.pollFirst(), FILE_SUFFIX);
            try {
                storage.delete(file);
            } catch (IOException e) {
                LOG.debug("cannot delete {}; it will be deleted with its segment", file, e);
            }
        }
    }

    @Override
    public Set<String> fileSuffixes() {
        return state.fileSuffixes();
    }
}
