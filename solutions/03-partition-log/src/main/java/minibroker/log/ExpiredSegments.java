package minibroker.log;

import java.io.IOException;
import minibroker.segment.Segment;
import minibroker.segment.SegmentNames;

/**
 * Applies {@link Retention} to a log in which some segments may have no timestamps. Such a segment is as old as the last write to
 * its file, as in Kafka. Otherwise it would stay for ever, and so would all segments after it.
 */
record ExpiredSegments(LogFiles files, SegmentList segments, LogSettings settings, LogOffsets offsets, long nowMs) {
    /** Returns how many of the oldest segments may be deleted now. */
    int count() throws IOException {
        var count = Retention.expired(segments, settings, offsets, nowMs);
        while (isOldFile(count)) {
            do {
                count++;
            } while (isOldFile(count));
            count += expiredFrom(count);
        }
        return count;
    }

    private int expiredFrom(int index) {
        var rest = segments.all().subList(index, segments.size());
        return rest.isEmpty() ? 0 : Retention.expired(new SegmentList(rest), settings, offsets, nowMs);
    }

    private boolean isOldFile(int index) throws IOException {
        return index < segments.size() && isJudgedByFile(segments.get(index))
                && ageMs(segments.get(index)) > settings.retentionMs();
    }

    private boolean isJudgedByFile(Segment segment) {
        var isCommitted = segment.nextOffset() <= offsets.highWatermark();
        return settings.retentionMs() >= 0 && segment.maxTimestamp() < 0 && !segment.isEmpty() && isCommitted;
    }

    private long ageMs(Segment segment) throws IOException {
        return nowMs - files.storage().lastModifiedMs(files.path(SegmentNames.of(segment.baseOffset(), SegmentNames.LOG)));
    }
}
