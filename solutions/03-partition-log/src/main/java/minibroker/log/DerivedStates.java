package minibroker.log;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import minibroker.record.BatchHeader;
import minibroker.record.BatchRecords;
import minibroker.record.BatchValidator;
import minibroker.record.TransactionMarker;
import minibroker.runtime.StateChange;
import minibroker.segment.Segment;

/** All derived states of one log. If their answers differ, the most restrictive one applies. */
final class DerivedStates {
    private final List<DerivedState> states;
    private SegmentList segments;            // known from the first catchUp on

    DerivedStates(List<DerivedState> states) {
        this.states = List.copyOf(states);
    }

    /** Returns the first decision that is not {@code ACCEPT}, if there is one. */
    AppendDecision admit(BatchHeader batch, AppendOrigin origin) {
        for (var state : states) {
            var decision = state.admit(batch, origin);
            if (!(decision instanceof AppendDecision.Accepted)) {
                return decision;
            }
        }
        return AppendDecision.ACCEPT;
    }

    void appended(BatchHeader batch, long segmentBaseOffset, int position) {
        var marker = markerOf(batch, segments.active(), position);
        StateChange.run("updating the state of a log", () -> {
            for (var state : states) {
                state.appended(batch, segmentBaseOffset, position);
                if (marker != null) {
                    state.transactionEnded(batch, marker);
                }
            }
        });
    }

    /** Returns the marker in a batch of the log; null for other batches, and if compaction has left only the header. */
    private TransactionMarker markerOf(BatchHeader batch, Segment segment, int position) {
        if (!batch.isControl() || !batch.isTransactional() || batch.recordCount() == 0) {
            return null;
        }
        try {
            var file = segment.file();
            var bytes = ByteBuffer.allocate(batch.sizeInBytes());
            file.read(bytes, position);
            if (!BatchValidator.inspect(bytes.flip(), 0, bytes.limit()).isWhole()) {
                throw new IOException("the marker at offset %d of %s is damaged".formatted(batch.baseOffset(), file.name()));
            }
            return TransactionMarker.of(BatchRecords.of(bytes, 0).iterator().next());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void rolled(long newBaseOffset) {
        states.forEach(state -> state.rolled(newBaseOffset));
    }

    void compacted(long segmentBaseOffset) {
        states.forEach(state -> state.compacted(segmentBaseOffset));
    }

    void logStartRaised(long logStartOffset) {
        states.forEach(state -> state.logStartRaised(logStartOffset));
    }

    void forgetAll(long newLogStartOffset) {
        states.forEach(state -> state.truncatedTo(0));
        logStartRaised(newLogStartOffset);
    }

    /**
     * Updates all states after the log was opened or truncated. Each state reports up to which offset it is complete, and
     * receives only the batches after that, so a state with snapshots needs only a short replay.
     */
    void catchUp(SegmentList segments, LogOffsets offsets) throws IOException {
        if (this.segments == null) {
            this.segments = segments;
            states.forEach(state -> state.opened(segments.all()));
        }
        var replayFrom = new long[states.size()];
        var first = offsets.logEndOffset();
        for (int i = 0; i < replayFrom.length; i++) {
            states.get(i).truncatedTo(offsets.logEndOffset());
            replayFrom[i] = states.get(i).savedUpTo(offsets.logEndOffset());
            first = Math.min(first, replayFrom[i]);
        }
        try {
            replay(first, replayFrom);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        states.forEach(DerivedState::caughtUp);
        logStartRaised(offsets.logStartOffset());
    }

    private void replay(long first, long[] replayFrom) throws IOException {
        if (first >= segments.active().nextOffset()) {
            return;
        }
        for (int index = segments.indexOf(first); index < segments.size(); index++) {
            var segment = segments.get(index);
            segment.forEachHeader(first, (header, position) -> {
                var marker = markerOf(header, segment, position);
                for (int i = 0; i < replayFrom.length; i++) {
                    if (header.lastOffset() >= replayFrom[i]) {
                        states.get(i).appended(header, segment.baseOffset(), position);
                        if (marker != null) {
                            states.get(i).transactionEnded(header, marker);
                        }
                    }
                }
            });
        }
    }

    /** Returns the lowest unstable offset of all states, or {@code highWatermark} if there is none. */
    long lastStableOffset(long highWatermark) {
        var lowest = highWatermark;
        for (var state : states) {
            lowest = Math.min(lowest, state.firstUnstableOffset(highWatermark).orElse(highWatermark));
        }
        return lowest;
    }

    List<AbortedTransaction> abortedBetween(long from, long to) {
        var aborted = new ArrayList<AbortedTransaction>();
        states.forEach(state -> aborted.addAll(state.abortedBetween(from, to)));
        return aborted;
    }

    LongStream neededBatches() {
        return states.stream().flatMapToLong(DerivedState::neededBatches);
    }

    static Set<String> fileSuffixesOf(List<DerivedState> states) {
        var suffixes = new LinkedHashSet<String>();
        states.forEach(state -> state.fileSuffixes().stream().sorted().forEach(suffixes::add));
        return suffixes;
    }
}
