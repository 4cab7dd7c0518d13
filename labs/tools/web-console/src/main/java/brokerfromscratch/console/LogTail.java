package brokerfromscratch.console;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * A copy of the last offsets of one leader's log. It only moves forward, so its owner must replace it if the log does anything
 * but grow at its end or shrink at its start.
 */
final class LogTail {

    /** {@code OPEN}: a transaction that began with this record, or before it, hasn't ended. */
    enum Mark { COMMITTED, OPEN, ABORTED }

    /** @param timeMs the largest timestamp up to this entry. A record with an old timestamp isn't older than those before it */
    record Placed(Excerpt.Entry entry, long timeMs) {}

    private final NavigableMap<Long, Excerpt.Entry> entries = new TreeMap<>();
    private final NavigableMap<Long, Excerpt.Marker> markers = new TreeMap<>();
    private final int length;
    private long startOffset;
    private long highWatermark;
    private long lastStableOffset;
    private long nextOffset;

    /** @param length how many offsets it keeps */
    LogTail(int length) {
        this.length = length;
    }

    long highWatermark() {
        return highWatermark;
    }

    long nextOffset() {
        return nextOffset;
    }

    boolean isBehind() {
        return nextOffset < highWatermark;
    }

    boolean hasOpenTransaction() {
        return entries.ceilingKey(lastStableOffset) != null;
    }

    void growTo(long newHighWatermark) {
        highWatermark = newHighWatermark;
        startAt(highWatermark - length);
    }

    /** Forgets everything before this offset, and skips it if it hasn't been read yet. */
    void startAt(long offset) {
        entries.headMap(offset).clear();
        markers.headMap(offset).clear();
        startOffset = Math.max(startOffset, offset);
        nextOffset = Math.max(nextOffset, offset);
    }

    /**
     * Adds what a Fetch has returned from {@link #nextOffset} on.
     *
     * @param newLastStableOffset negative if the broker knows no transactions
     */
    void append(Excerpt excerpt, long newLastStableOffset) {
        entries.putAll(excerpt.entries());
        markers.putAll(excerpt.markers());
        lastStableOffset = newLastStableOffset < 0 ? Long.MAX_VALUE : newLastStableOffset;
        nextOffset = excerpt.endOffset();
        startAt(nextOffset - length);
    }

    List<Placed> entries() {
        var placed = new ArrayList<Placed>();
        var timeMs = Long.MIN_VALUE;
        for (var entry : entries.values()) {
            timeMs = Math.max(timeMs, entry.timeMs());
            placed.add(new Placed(entry, timeMs));
        }
        return placed;
    }

    /** Returns true if a second Fetch from this offset has returned the same records, as far as both copies go. */
    boolean agreesWith(Excerpt excerpt, long fetchOffset, long fetchedHighWatermark) {
        var from = Math.max(startOffset, fetchOffset);
        var to = Math.max(from, Math.min(nextOffset, excerpt.endOffset()));
        return entries.ceilingKey(fetchedHighWatermark) == null
            && entries.subMap(from, to).equals(excerpt.entries().subMap(from, to));
    }

    /** A transaction ends with its producer's next marker. That follows its records, so it's in the tail if they are. */
    Mark markOf(Excerpt.Entry entry) {
        if (entry.producerId() != null) {
            var end = markers.tailMap(entry.offset()).values().stream()
                .filter(marker -> marker.producerId() == entry.producerId()).findFirst();
            if (end.isEmpty()) {
                return Mark.OPEN;
            } else if (end.get().isAbort()) {
                return Mark.ABORTED;
            }
        }
        return entry.offset() < lastStableOffset ? Mark.COMMITTED : Mark.OPEN;
    }
}
