package minibroker.share;

import java.io.IOException;
import java.time.Duration;
import minibroker.log.PartitionLog;
import minibroker.metadata.MetadataImage;
import minibroker.segment.TimestampAndOffset;
import minibroker.topics.Configuration;

/** The settings of one group that the leader of a partition needs, as they are in {@code image}. */
record ShareOptions(MetadataImage image, ShareLimits limits, int lockMs, boolean mayRenew, boolean readsCommitted, String reset) {
    static ShareOptions of(Configuration configuration, MetadataImage image, String groupId) {
        return new ShareOptions(image,
                new ShareLimits(configuration.group(image, groupId, ShareGroupSettings.DELIVERY_COUNT_LIMIT),
                        configuration.group(image, groupId, ShareGroupSettings.PARTITION_MAX_RECORD_LOCKS)),
                configuration.group(image, groupId, ShareGroupSettings.RECORD_LOCK_DURATION_MS),
                configuration.group(image, groupId, ShareGroupSettings.RENEW_ACKNOWLEDGE_ENABLE),
                configuration.group(image, groupId, ShareGroupSettings.ISOLATION_LEVEL).equals("read_committed"),
                configuration.group(image, groupId, ShareGroupSettings.AUTO_OFFSET_RESET));
    }

    /** Returns where {@code share.auto.offset.reset} would let the group begin in this log now. */
    long firstOffset(PartitionLog log, long wallMs) throws IOException {
        var back = ShareGroupSettings.resetDuration(reset);
        var end = log.offsets().highWatermark();
        if (back.isEmpty()) {
            return reset.equals("earliest") ? log.offsets().logStartOffset() : end;
        }
        var timestampMs = back.get().compareTo(Duration.ofMillis(wallMs)) > 0 ? 0 : wallMs - back.get().toMillis();
        return Math.min(end, log.findByTimestamp(timestampMs).map(TimestampAndOffset::offset).orElse(end));
    }
}
