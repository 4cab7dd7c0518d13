package minibroker.log;

import minibroker.runtime.Environment;
import minibroker.segment.Segment;

/**
 * Decides when a new segment is started: when the active one would become too large, is too old, or has full indexes. An empty
 * segment is never replaced, because the new one would have the same offset and the same file names.
 *
 * <p>The age is measured with the records' own timestamps if there are any, as in Kafka's {@code LogSegment.shouldRoll}. So old
 * records that are written again are divided into segments as they were the first time. Kafka can replace an empty segment,
 * because it checks for emptiness only together with the age. If the new segment has the same name, its {@code LocalLog.roll}
 * replaces the empty one (KAFKA-6388).
 *
 * <p>Simplified: our segments begin where the previous one ends, so none has room for a batch that is 2^31 offsets or more
 * after the end of the log. Such an append throws, and the log does not change. Kafka starts the new segment at the batch
 * (KAFKA-4451).
 */
final class RollRule {
    private final Environment env;
    private LogSettings settings;
    private long activeSinceMs;
    private long jitterMs;

    RollRule(Environment env, LogSettings settings) {
        this.env = env;
        this.settings = settings;
        begun();
    }

    void reconfigure(LogSettings newSettings) {
        settings = newSettings;
    }

    /** Must be called when a new segment has become active. */
    void begun() {
        activeSinceMs = env.clock().wallMs();
        var maxJitterMs = Math.min(settings.segmentJitterMs(), settings.segmentMs());
        jitterMs = maxJitterMs == 0 ? 0 : env.random().nextLong(maxJitterMs);
    }

    /**
     * Returns true if these batches must go to a new segment: if the active one is not empty, and has no room for them, would
     * exceed {@code segmentBytes}, or would be older than {@code segmentMs} minus the jitter.
     */
    boolean isDue(Segment active, AppendBatches batches, long nowMs) {
        if (active.isEmpty()) {
            return false;
        }
        if (!active.hasRoomFor(batches.sizeInBytes(), batches.nextOffset() - 1)) {
            return true;
        }
        if ((long) active.sizeBytes() + batches.sizeInBytes() > settings.segmentBytes()) {
            return true;
        }
        var firstTimestamp = active.firstBatchTimestamp();
        return firstTimestamp == -1
                ? isTooMuch(nowMs - activeSinceMs)
                : isTooMuch(batches.maxTimestamp() - firstTimestamp);
    }

    /** Returns true if the active segment is too old according to the broker's clock. For times without appends. */
    boolean isOld(Segment active, long nowMs) {
        return !active.isEmpty() && isTooMuch(nowMs - activeSinceMs);
    }

    private boolean isTooMuch(long ageMs) {
        return ageMs > settings.segmentMs() - jitterMs;
    }
}
