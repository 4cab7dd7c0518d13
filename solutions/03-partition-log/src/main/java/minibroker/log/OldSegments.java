package minibroker.log;

import java.io.IOException;
import java.util.ArrayList;
import java.util.function.LongSupplier;

/**
 * Removes segments from the front of a log.
 *
 * <p><b>Invariant:</b> before a segment is renamed, the previous removal and the names of the remaining segments are durable. A
 * power loss that undid an earlier rename but kept a later one would leave a gap. So each removal needs a force. For a few
 * segments, the event loop waits for that. With more, the worker does, and they stay in the list until it is their turn:
 *
 * <pre>
 *   loop     rename         rename         rename
 *   worker           force          force          force
 * </pre>
 *
 * <p>Loop thread only.
 */
final class OldSegments {
    private static final int MAX_IN_ONE_TURN = 8;

    private final LogFiles files;
    private final SegmentList segments;
    private final BackgroundTasks background;
    private final LongSupplier deleteDelayMs;
    private long unwantedBelow;              // segments that end here or earlier are to be removed
    private long removals;                   // since the start
    private long removalsForced;             // how many of these removals are durable

    OldSegments(LogFiles files, SegmentList segments, BackgroundTasks background, LongSupplier deleteDelayMs) {
        this.files = files;
        this.segments = segments;
        this.background = background;
        this.deleteDelayMs = deleteDelayMs;
    }

    /** Removes the segments that end at {@code offset} or before it, except the active one. Their files are deleted later. */
    void removeBelow(long offset) throws IOException {
        unwantedBelow = offset;
        remove(isUnwanted(MAX_IN_ONE_TURN) ? 1 : MAX_IN_ONE_TURN);
    }

    /** Removes nothing more until the next {@link #removeBelow}. For a log that is truncated or closed. */
    void stop() {
        unwantedBelow = -1;
    }

    private boolean isUnwanted(int index) {
        return index < segments.size() - 1 && segments.endOf(index) <= unwantedBelow;
    }

    private void remove(int atMost) throws IOException {
        var gone = new ArrayList<LogFiles.RemovedFiles>();
        try {
            while (gone.size() < atMost && isUnwanted(0)) {
                gone.add(removeFirst());
            }
        } finally {                                   // if one cannot be renamed, those before it are still removed
            forceLater();
            if (!gone.isEmpty()) {
                background.deleteLater(files, gone, deleteDelayMs.getAsLong());
            }
        }
    }

    private LogFiles.RemovedFiles removeFirst() throws IOException {
        if (removals > removalsForced || files.hasUnforcedCreations()) {
            files.forceNamesNow();
        }
        var removed = files.remove(segments.first());
        segments.removeFirst();
        removals++;
        return removed;
    }

    private void forceLater() {
        var removalsNow = removals;
        if (removalsNow > removalsForced) {
            background.onWorker(files::forceNames, () -> forced(removalsNow),
                    failure -> background.cleanUpFailed("force the names in", files.directory(), failure));
        }
    }

    private void forced(long count) {
        removalsForced = count;
        try {
            if (removalsForced == removals) {         // otherwise, a later force will continue
                remove(1);
            }
        } catch (IOException e) {
            background.cleanUpFailed("remove a segment from", files.directory(), e);
        }
    }
}
