package minibroker.log;

import java.util.stream.IntStream;
import minibroker.segment.Segment;

/**
 * Decides how many segments may be removed. Only complete segments are removed, the oldest ones first.
 *
 * <p>Simplified from {@code UnifiedLog.deleteOldSegments}: a segment without any timestamp never becomes too old. Kafka uses
 * the time at which its file was modified.
 */
final class Retention {
    private Retention() {}

    /** Returns how many of the oldest segments may be removed now. If it is all of them, the caller starts a new one first. */
    static int expired(SegmentList segments, LogSettings settings, LogOffsets offsets, long nowMs) {
        return (int) IntStream.range(0, segments.size())
                .takeWhile(index -> mayGo(index, segments, settings, offsets, nowMs))
                .count();
    }

    private static boolean mayGo(int index, SegmentList segments, LogSettings settings, LogOffsets offsets, long nowMs) {
        var segment = segments.get(index);
        var end = segments.endOf(index);
        var active = index == segments.size() - 1;
        if (end > offsets.highWatermark()) {
            return false;
        }
        if (active && segment.isEmpty()) {
            return false;
        }
        if (!active && end <= offsets.logStartOffset()) {
            return true;
        }
        return settings.deleting()
                && (isTooOld(segment, settings, nowMs) || isTooMuch(index, segments, settings));
    }

    private static boolean isTooOld(Segment segment, LogSettings settings, long nowMs) {
        return settings.retentionMs() != -1
                && segment.maxTimestamp() != -1
                && nowMs - segment.maxTimestamp() > settings.retentionMs();
    }

    private static boolean isTooMuch(int index, SegmentList segments, LogSettings settings) {
        var rest = segments.all().stream().skip(index + 1).mapToLong(Segment::sizeBytes).sum();
        return settings.retentionBytes() != -1 && rest >= settings.retentionBytes();
    }
}
