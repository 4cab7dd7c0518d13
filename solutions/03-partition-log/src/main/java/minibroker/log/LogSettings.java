package minibroker.log;

import java.util.List;
import java.util.Map;
import minibroker.runtime.Setting;
import minibroker.runtime.Settings;

/**
 * The settings of one log: the values of {@link TopicSettings} as fields, so that an append does not look up names. Immutable;
 * {@link PartitionLog#reconfigure} replaces the object.
 *
 * <p>Kafka: {@code org.apache.kafka.storage.internals.log.LogConfig}.
 *
 * @param segmentBytes         maximum size of a segment; a new one is started before it is exceeded
 * @param segmentMs            maximum age of the first record in the active segment
 * @param segmentJitterMs      maximum random time by which segmentMs is reduced, so that many logs do not roll together
 * @param segmentIndexBytes    maximum size of each index of a segment
 * @param indexIntervalBytes   approximate number of bytes in the log between two index entries
 * @param retentionMs          segments are removed when their newest record is older than this; -1 means never
 * @param retentionBytes       the oldest segments are removed while the rest has at least this size; -1 means never
 * @param maxMessageBytes      maximum size of a batch that a leader accepts
 * @param codec                codec of stored batches, numbered as in a batch header; -1 keeps the producer's
 * @param logAppendTime        whether the broker's time replaces the timestamps of the producer
 * @param timestampBeforeMaxMs how far in the past a producer's timestamp may be
 * @param timestampAfterMaxMs  how far in the future a producer's timestamp may be
 * @param compacted            whether cleanup.policy contains compact, see layer 11
 * @param deleting             whether cleanup.policy contains delete; if not, retentionMs and retentionBytes have no effect
 * @param fileDeleteDelayMs    how long the renamed files of a removed segment are kept
 * @param flushMessages        the log is forced to disk after this many records
 * @param flushMs              maximum time until appended records are forced to disk
 * @param minInSyncReplicas    for lab 13
 * @param minCompactionLagMs   a segment with a record younger than this is not compacted
 * @param maxCompactionLagMs   a segment whose first records are older than this is compacted soon
 * @param minCleanableDirtyRatio otherwise, a log is compacted when this share of it is not compacted yet
 * @param deleteRetentionMs    how long a tombstone is kept after it was compacted for the first time
 */
public record LogSettings(
        int segmentBytes,
        long segmentMs,
        long segmentJitterMs,
        int segmentIndexBytes,
        int indexIntervalBytes,
        long retentionMs,
        long retentionBytes,
        int maxMessageBytes,
        int codec,
        boolean logAppendTime,
        long timestampBeforeMaxMs,
        long timestampAfterMaxMs,
        boolean compacted,
        boolean deleting,
        long fileDeleteDelayMs,
        long flushMessages,
        long flushMs,
        int minInSyncReplicas,
        long minCompactionLagMs,
        long maxCompactionLagMs,
        double minCleanableDirtyRatio,
        long deleteRetentionMs,
        boolean uncleanLeaderElectionEnable) {

    /** All settings of a topic, with Kafka's names. */
    public static final List<Setting<?>> ALL = TopicSettings.ALL;

    /** Kafka's defaults. */
    public static final LogSettings DEFAULT = from(Settings.of(ALL, Map.of()));

    /** Reads the values from {@code settings}, which must contain {@link #ALL}. */
    public static LogSettings from(Settings settings) {
        var segmentBytes = settings.get(TopicSettings.INTERNAL_SEGMENT_BYTES);
        var cleanupPolicy = settings.get(TopicSettings.CLEANUP_POLICY);
        return new LogSettings(
                segmentBytes != null ? segmentBytes : settings.get(TopicSettings.SEGMENT_BYTES),
                cleanupPolicy.contains("compact")            // an active segment is not compacted
                        ? Math.min(settings.get(TopicSettings.SEGMENT_MS), settings.get(TopicSettings.MAX_COMPACTION_LAG_MS))
                        : settings.get(TopicSettings.SEGMENT_MS),
                settings.get(TopicSettings.SEGMENT_JITTER_MS),
                settings.get(TopicSettings.SEGMENT_INDEX_BYTES),
                settings.get(TopicSettings.INDEX_INTERVAL_BYTES),
                settings.get(TopicSettings.RETENTION_MS),
                settings.get(TopicSettings.RETENTION_BYTES),
                settings.get(TopicSettings.MAX_MESSAGE_BYTES),
                TopicSettings.CODECS.indexOf(settings.get(TopicSettings.COMPRESSION_TYPE)),
                settings.get(TopicSettings.MESSAGE_TIMESTAMP_TYPE).equals("LogAppendTime"),
                settings.get(TopicSettings.MESSAGE_TIMESTAMP_BEFORE_MAX_MS),
                settings.get(TopicSettings.MESSAGE_TIMESTAMP_AFTER_MAX_MS),
                cleanupPolicy.contains("compact"),
                cleanupPolicy.contains("delete"),
                settings.get(TopicSettings.FILE_DELETE_DELAY_MS),
                settings.get(TopicSettings.FLUSH_MESSAGES),
                settings.get(TopicSettings.FLUSH_MS),
                settings.get(TopicSettings.MIN_INSYNC_REPLICAS),
                settings.get(TopicSettings.MIN_COMPACTION_LAG_MS),
                settings.get(TopicSettings.MAX_COMPACTION_LAG_MS),
                settings.get(TopicSettings.MIN_CLEANABLE_DIRTY_RATIO),
                settings.get(TopicSettings.DELETE_RETENTION_MS),
                settings.get(TopicSettings.UNCLEAN_LEADER_ELECTION_ENABLE));
    }

    /** Returns true if a compaction may remove the same records under both settings. The others only decide when it starts. */
    public boolean compactsLike(LogSettings other) {
        return compacted == other.compacted && minCompactionLagMs == other.minCompactionLagMs
                && deleteRetentionMs == other.deleteRetentionMs;
    }
}
