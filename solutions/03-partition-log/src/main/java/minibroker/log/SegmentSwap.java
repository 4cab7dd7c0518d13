package minibroker.log;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import minibroker.segment.Segment;
import minibroker.segment.SegmentNames;

/**
 * Replaces old segments with new ones atomically: after a crash at any time, the log has either all old or all new segments.
 *
 * <pre>
 *   the log       120.log  260.log  400.log …
 *   cleaned/      120.log  300.log  260.retired             the new segments, forced, but not part of the log yet
 *   ───────────   cleaned/ is renamed to swap/, and that is forced: the swap is committed
 *   the log       120.log.deleted  260.log.deleted  400.log …        the old segments are removed
 *   the log       120.log  300.log  400.log …               the new ones are moved to the log
 *   ───────────   swap/ is deleted
 * </pre>
 *
 * If a start finds {@code cleaned/}, it deletes it, because the swap was not committed. If it finds {@code swap/}, it repeats
 * all steps after the commit. Each step can be repeated, so it does not matter how far the last run got.
 *
 * <p>The old files get new names first, because somebody may still read them, and Windows does not replace an open file. The
 * markers ending in {@code .retired} tell a start which old segments have no successor of the same name.
 *
 * <p>Kafka's {@code UnifiedLog.replaceSegments} renames file by file, from {@code .cleaned} to {@code .swap} to the final name,
 * and a start finds out which renames are missing. We rename one directory instead, because a power loss can keep some renames
 * and undo others, as it does in the simulator.
 */
final class SegmentSwap {
    private static final String CLEANED = "cleaned";
    private static final String SWAP = "swap";
    private static final String RETIRED = ".retired";

    private final LogFiles files;
    private final LogFiles cleaned;
    private final LogFiles swap;

    SegmentSwap(LogFiles files) {
        this.files = files;
        this.cleaned = files.inside(CLEANED);
        this.swap = files.inside(SWAP);
    }

    /** Creates an empty segment outside the log. Fill and seal it, and pass it to {@link #commit}. */
    Segment newCleaned(long baseOffset, LogSettings settings) throws IOException {
        files.storage().createDirectory(cleaned.directory());
        return cleaned.create(baseOffset, settings);
    }

    /** Creates an empty file beside the new segments. */
    void addEmptyFile(String name) throws IOException {
        files.storage().open(cleaned.path(name)).release();
    }

    /** Commits the swap, after which it will be completed even if the broker crashes. If this throws, the log did not change. */
    void commit(List<Segment> old, List<Segment> fresh) throws IOException {
        if (files.isSwapping()) {
            return;                                        // a BackgroundSwap has done it
        }
        prepare(old, fresh);
        markCommitted();
        try {
            files.forceNames();
        } catch (IOException e) {
            revoke();
            throw e;
        }
    }

    /** Makes everything in {@code cleaned/} durable. Also called by the worker thread. */
    void prepare(List<Segment> old, List<Segment> fresh) throws IOException {
        for (var segment : fresh) {
            segment.force();
            segment.close();
        }
        for (var segment : retired(old, fresh)) {
            addEmptyFile(SegmentNames.of(segment.baseOffset(), RETIRED));
        }
        cleaned.forceNames();
    }

    void markCommitted() throws IOException {
        files.storage().rename(cleaned.directory(), swap.directory());
    }

    /** Takes back a commit that was not applied. It renames, because a crash in a deletion would leave half a swap. */
    void revoke() throws IOException {
        if (files.storage().exists(swap.directory())) {
            files.storage().rename(swap.directory(), cleaned.directory());
        }
        files.forceNames();
    }

    /** Deletes new segments that were not committed. */
    void abandon() throws IOException {
        files.storage().delete(cleaned.directory());
    }

    /**
     * Carries out a committed swap. If this throws, the next start completes it.
     *
     * @return the removed files of the old segments
     */
    List<LogFiles.RemovedFiles> apply(List<Segment> old, List<Segment> fresh) throws IOException {
        var retired = retired(old, fresh);
        var gone = new ArrayList<LogFiles.RemovedFiles>();
        for (var segment : old) {
            gone.add(retired.contains(segment) ? files.remove(segment) : files.makeWay(segment));
        }
        moveFiles();
        if (!files.isSwapping()) {
            complete();
        }
        return gone;
    }

    private static List<Segment> retired(List<Segment> old, List<Segment> fresh) {
        var newOffsets = fresh.stream().map(Segment::baseOffset).toList();
        return old.stream().filter(segment -> !newOffsets.contains(segment.baseOffset())).toList();
    }

    private void moveFiles() throws IOException {
        for (var baseOffset : swap.baseOffsets(RETIRED)) {
            files.removeUnopened(baseOffset);
        }
        for (var name : swap.names()) {
            if (!name.endsWith(RETIRED)) {
                files.storage().rename(swap.path(name), files.path(name));
            }
        }
    }

    /** Ends a swap whose files were moved. */
    void complete() throws IOException {
        files.forceNames();                   // before swap/ is deleted, which marks the swap as committed
        markCompleted();
        files.forceNames();                   // swap/ must not reappear and remove a later segment
    }

    void markCompleted() throws IOException {
        files.storage().delete(swap.directory());
    }

    /** Completes or abandons a swap that a crash has interrupted. The first thing that a start does. */
    void finish() throws IOException {
        abandon();
        if (files.storage().exists(swap.directory())) {
            files.forceNames();               // after a kill, the commit may not be on disk yet
            moveFiles();
            complete();
        }
    }
}
