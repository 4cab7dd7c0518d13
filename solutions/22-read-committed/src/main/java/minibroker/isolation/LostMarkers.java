package minibroker.isolation;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import minibroker.isolation.SavedOutcomes.Outcome;
import minibroker.record.BatchHeader;
import minibroker.record.BatchRecords;
import minibroker.record.BatchValidator;
import minibroker.record.TransactionMarker;
import minibroker.runtime.Storage;
import minibroker.segment.DamagedFileException;
import minibroker.segment.HeaderVisitor;
import minibroker.segment.Segment;
import minibroker.transaction.TransactionHistory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the markers that a log without other replicas has lost, in a gap or at its end.
 *
 * <p><b>Invariant:</b> a transaction is committed only if {@link SavedOutcomes} or the {@link TransactionHistory} shows that it
 * was. If its outcome is lost, it is aborted, because a consumer can still read hidden records, but cannot undo wrong ones.
 */
record LostMarkers(Storage storage, String directory, TransactionHistory history) {
    private static final Logger LOG = LoggerFactory.getLogger(LostMarkers.class);

    /** A transaction that needs a marker, and one of its batches. */
    private record Ending(BatchHeader batch, Outcome outcome) {
        boolean isCommit() {
            return outcome == Outcome.COMMITTED;
        }
    }

    private record StoredMarker(Segment segment, int position, int size) {
        boolean isCommit() throws IOException {
            var bytes = ByteBuffer.allocate(size);
            segment.file().read(bytes, position);
            return BatchValidator.inspect(bytes.flip(), 0, bytes.limit()).isWhole()
                    && TransactionMarker.of(BatchRecords.of(bytes, 0).iterator().next()).isCommit();
        }
    }

    /** See {@link minibroker.log.DerivedState#lostMarkers}. */
    List<ByteBuffer> between(List<Segment> before, List<Segment> after) throws IOException {
        var last = before.get(before.size() - 1);
        var gapEnd = after.isEmpty() ? Long.MAX_VALUE : after.get(0).baseOffset();
        var saved = new SavedOutcomes(storage, directory, last.baseOffset(), last.nextOffset(), gapEnd);
        var endings = new ArrayList<Ending>();
        for (var batch : openTransactions(before, saved.earliestOpenOffset())) {
            var outcome = withHistory(saved.of(batch), batch, after.isEmpty());
            if (outcome != Outcome.STILL_OPEN) {
                endings.add(new Ending(batch, outcome));
            }
        }
        var room = gapEnd - last.nextOffset();
        if (endings.size() > room) {
            removeRedundant(endings, after);
        }
        endings.stream().skip(room).forEach(ending -> warn(ending, "may have lost its marker, and ends with the next one"));
        return endings.stream().limit(room).map(this::marker).toList();
    }

    /** Returns one batch of each transaction that is open after these segments: the last with records, if there is one. */
    private Collection<BatchHeader> openTransactions(List<Segment> segments, long fromOffset) throws IOException {
        var open = new TreeMap<Long, BatchHeader>();
        for (var segment : segments) {
            forEachHeader(segment, fromOffset, (batch, position) -> {
                if (batch.isControl()) {
                    open.remove(batch.producerId());
                } else if (batch.isTransactional()) {
                    open.merge(batch.producerId(), batch, (earlier, later) -> later.recordCount() > 0 ? later : earlier);
                }
            });
        }
        return open.values();
    }

    private Outcome withHistory(Outcome saved, BatchHeader batch, boolean isAtLogEnd) {
        if (saved != Outcome.ENDED && saved != Outcome.UNKNOWN) {
            return saved;
        }
        if (saved == Outcome.UNKNOWN && isAtLogEnd && !history.isComplete(batch.producerId(), batch.producerEpoch())) {
            return Outcome.STILL_OPEN;                         // as usual after a crash; its coordinator will end it
        }
        return history.isCommitted(batch.producerId(), batch.producerEpoch()) ? Outcome.COMMITTED : saved;
    }

    /**
     * Removes the transactions for which their producer's next marker has the same effect. A small gap needs this, because the
     * files of compacted segments show how a transaction ended, but not where.
     */
    private void removeRedundant(List<Ending> endings, List<Segment> after) throws IOException {
        var nextMarkers = new TreeMap<Long, StoredMarker>();
        for (var segment : after) {
            forEachHeader(segment, 0, (batch, position) -> {
                if (batch.isControl() && batch.recordCount() > 0) {
                    nextMarkers.putIfAbsent(batch.producerId(), new StoredMarker(segment, position, batch.sizeInBytes()));
                }
            });
        }
        for (var ending : List.copyOf(endings)) {
            var next = nextMarkers.get(ending.batch().producerId());
            if (next != null && (ending.batch().recordCount() == 0 || next.isCommit() == ending.isCommit())) {
                endings.remove(ending);
            }
        }
    }

    /** Damage inside an old segment must not keep the rest of the log from opening. */
    private void forEachHeader(Segment segment, long fromOffset, HeaderVisitor visitor) throws IOException {
        try {
            segment.forEachHeader(Math.max(fromOffset, segment.baseOffset()), visitor);
        } catch (DamagedFileException e) {
            LOG.warn("Cannot look for transactions in all of {}: {}", directory, e.getMessage());
        }
    }

    private ByteBuffer marker(Ending ending) {
        if (ending.isCommit()) {
            warn(ending, "was committed, and gets its marker again. Any records that it had in the lost offsets are missing");
        } else if (ending.outcome() == Outcome.ABORTED) {
            warn(ending, "was aborted, and gets its marker again");
        } else {
            warn(ending, "is aborted now, because its outcome is lost: no file shows that it was committed");
        }
        var batch = ending.batch();
        return new TransactionMarker(ending.isCommit(), 0)
                .toBatch(batch.producerId(), batch.producerEpoch(), Math.max(0, batch.maxTimestamp()));
    }

    private void warn(Ending ending, String what) {
        LOG.warn("{}: the transaction of producer {} with the offset {} {}", directory, ending.batch().producerId(),
                ending.batch().baseOffset(), what);
    }
}
