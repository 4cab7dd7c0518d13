package minibroker.log;

import static minibroker.runtime.TodoError.todo;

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
        var rest = segments.sizeBytes();
        for (int i = 0; i < segments.size(); i++) {
            var segment = segments.get(i);
            var isActive = i == segments.size() - 1;
            var end = segments.endOf(i);
            rest -= segment.sizeBytes();
            var belowStart = !isActive && end <= offsets.logStartOffset();
            var tooOld = settings.retentionMs() != -1 && segment.maxTimestamp() != -1
                    && nowMs - segment.maxTimestamp() > settings.retentionMs();
            var tooMuch = settings.retentionBytes() != -1 && rest >= settings.retentionBytes();
            var mustStay = end > offsets.highWatermark() || (isActive && segment.isEmpty());
            if (mustStay || !(belowStart || settings.deleting() && (tooOld || tooMuch))) {
                return i;
            }
        }
        return segments.size();
    }
}
