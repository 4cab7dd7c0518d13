package minibroker.log;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import minibroker.runtime.Setting;
import org.apache.kafka.common.config.ConfigDef.Range;
import org.apache.kafka.common.config.ConfigDef.Type;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;

/**
 * The settings of a topic, with Kafka's names, defaults, ranges and broker-wide counterparts (Kafka 4.4:
 * {@code TopicConfig}, {@code LogConfig}).
 *
 * <p>There are three kinds. Most settings work as in Kafka. Some are only stored, until a later lab (replication) uses
 * them; they are accepted because Kafka Streams sets them on its internal topics. The others belong to features that this
 * broker does not have. They accept only the value that does not need the feature, because an error is better than a
 * setting that is silently ignored.
 */
public final class TopicSettings {
    private static final List<Setting<?>> DECLARED = new ArrayList<>();

    public static final Setting<Integer> SEGMENT_BYTES = declare(Setting.of(
            "segment.bytes", Type.INT, 1 << 30, Range.atLeast(1 << 20),
            "Maximum size of a segment file. Retention and compaction work on complete segments only.")
            .inheriting("log.segment.bytes"));

    /** Kafka's internal setting for tests. It allows segments that are smaller than the minimum of {@link #SEGMENT_BYTES}. */
    public static final Setting<Integer> INTERNAL_SEGMENT_BYTES = declare(Setting.<Integer>of(
            "internal.segment.bytes", Type.INT, null, null, "Overrides segment.bytes and has no minimum. For tests.")
            .hidden());

    public static final Setting<Long> SEGMENT_MS = declare(Setting.of(
            "segment.ms", Type.LONG, days(7), Range.atLeast(1),
            "Time after which a new segment is started even if the active one is not full.")
            .inheriting("log.roll.ms"));

    public static final Setting<Long> SEGMENT_JITTER_MS = declare(Setting.of(
            "segment.jitter.ms", Type.LONG, 0L, Range.atLeast(0),
            "Maximum random time by which segment.ms is reduced, so that not all logs start a new segment together.")
            .inheriting("log.roll.jitter.ms"));

    public static final Setting<Integer> SEGMENT_INDEX_BYTES = declare(Setting.of(
            "segment.index.bytes", Type.INT, 10 << 20, Range.atLeast(4),
            "Maximum size of each index of a segment. A new segment is started when an index is full.")
            .inheriting("log.index.size.max.bytes"));

    public static final Setting<Integer> INDEX_INTERVAL_BYTES = declare(Setting.of(
            "index.interval.bytes", Type.INT, 4096, Range.atLeast(0),
            "Approximate number of bytes between two entries in the indexes of a segment.")
            .inheriting("log.index.interval.bytes"));

    public static final Setting<List<String>> CLEANUP_POLICY = declare(Setting.of(
            "cleanup.policy", Type.LIST, List.of("delete"), ConfigDef.ValidList.in("compact", "delete"),
            "What happens to old records: delete removes segments by age and size, and compact keeps the latest record of each "
                    + "key. Both can be combined. An empty list keeps everything.")
            .inheriting("log.cleanup.policy"));

    public static final Setting<Long> RETENTION_MS = declare(Setting.of(
            "retention.ms", Type.LONG, days(7), Range.atLeast(-1),
            "How long records are kept before their segment may be deleted; -1 means forever.")
            .inheriting("log.retention.ms"));

    public static final Setting<Long> RETENTION_BYTES = declare(Setting.of(
            "retention.bytes", Type.LONG, -1L, null,
            "How large a partition may become before its oldest segments are deleted; -1 means no limit.")
            .inheriting("log.retention.bytes"));

    public static final Setting<Integer> MAX_MESSAGE_BYTES = declare(Setting.of(
            "max.message.bytes", Type.INT, (1 << 20) + 12, Range.atLeast(0),
            "Maximum size of a batch, after compression.")
            .inheriting("message.max.bytes"));

    public static final Setting<String> MESSAGE_TIMESTAMP_TYPE = declare(Setting.of(
            "message.timestamp.type", Type.STRING, "CreateTime", ConfigDef.ValidString.in("CreateTime", "LogAppendTime"),
            "Which timestamp a record gets: the producer's (CreateTime), or the broker's time of the append (LogAppendTime).")
            .inheriting("log.message.timestamp.type"));

    public static final Setting<Long> MESSAGE_TIMESTAMP_BEFORE_MAX_MS = declare(Setting.of(
            "message.timestamp.before.max.ms", Type.LONG, Long.MAX_VALUE, Range.atLeast(0),
            "How far a producer's timestamp may be before the broker's time. Ignored with LogAppendTime.")
            .inheriting("log.message.timestamp.before.max.ms"));

    public static final Setting<Long> MESSAGE_TIMESTAMP_AFTER_MAX_MS = declare(Setting.of(
            "message.timestamp.after.max.ms", Type.LONG, hours(1), Range.atLeast(0),
            "How far a producer's timestamp may be after the broker's time. Ignored with LogAppendTime.")
            .inheriting("log.message.timestamp.after.max.ms"));

    public static final Setting<Long> FILE_DELETE_DELAY_MS = declare(Setting.of(
            "file.delete.delay.ms", Type.LONG, 60_000L, Range.atLeast(0),
            "How long the files of a removed segment are kept, under another name, before they are deleted.")
            .inheriting("log.segment.delete.delay.ms"));

    public static final Setting<Long> FLUSH_MESSAGES = declare(Setting.of(
            "flush.messages", Type.LONG, Long.MAX_VALUE, Range.atLeast(1),
            "Number of records after which the log is forced to disk. By default, the operating system decides.")
            .inheriting("log.flush.interval.messages"));

    public static final Setting<Long> FLUSH_MS = declare(Setting.of(
            "flush.ms", Type.LONG, Long.MAX_VALUE, Range.atLeast(0),
            "Maximum time until an appended record is forced to disk. By default, the operating system decides.")
            .inheriting("log.flush.interval.ms"));

    /** The names of the codecs in {@code compression.type}, in the order of their numbers in the header of a batch. */
    static final List<String> CODECS = List.of("uncompressed", "gzip", "snappy", "lz4", "zstd");

    public static final Setting<String> COMPRESSION_TYPE = declare(Setting.of(
            "compression.type", Type.STRING, "producer",
            ConfigDef.ValidString.in("uncompressed", "zstd", "lz4", "snappy", "gzip", "producer"),
            "The codec of stored batches: uncompressed, gzip, snappy, lz4 or zstd. With producer, they are stored as producers "
                    + "compressed them.")
            .inheriting("compression.type"));

    // Used by layers 13 and 15.

    public static final Setting<Integer> MIN_INSYNC_REPLICAS = declare(Setting.of(
            "min.insync.replicas", Type.INT, 1, Range.atLeast(1),
            "Minimum number of in-sync replicas for an append with acks=all.")
            .inheriting("min.insync.replicas"));

    public static final Setting<Boolean> UNCLEAN_LEADER_ELECTION_ENABLE = declare(Setting.of(
            "unclean.leader.election.enable", Type.BOOLEAN, false, null,
            "Whether a replica that is not in sync may become leader if there is no other, although records are lost.")
            .inheriting("unclean.leader.election.enable"));

    // Used by layer 11.

    public static final Setting<Long> MIN_COMPACTION_LAG_MS = declare(Setting.of(
            "min.compaction.lag.ms", Type.LONG, 0L, Range.atLeast(0),
            "Minimum time before a record can be compacted.")
            .inheriting("log.cleaner.min.compaction.lag.ms"));

    public static final Setting<Long> MAX_COMPACTION_LAG_MS = declare(Setting.of(
            "max.compaction.lag.ms", Type.LONG, Long.MAX_VALUE, Range.atLeast(1),
            "Maximum time before a record must be compacted.")
            .inheriting("log.cleaner.max.compaction.lag.ms"));

    public static final Setting<Double> MIN_CLEANABLE_DIRTY_RATIO = declare(Setting.of(
            "min.cleanable.dirty.ratio", Type.DOUBLE, 0.5, Range.between(0, 1),
            "Minimum share of a log that must be uncompacted before compaction starts.")
            .inheriting("log.cleaner.min.cleanable.ratio"));

    public static final Setting<Long> DELETE_RETENTION_MS = declare(Setting.of(
            "delete.retention.ms", Type.LONG, days(1), Range.atLeast(0),
            "How long compaction keeps a tombstone, so that consumers have time to read it.")
            .inheriting("log.cleaner.delete.retention.ms"));

    public static final Setting<List<String>> LEADER_REPLICATION_THROTTLED_REPLICAS = declare(Setting.of(
            "leader.replication.throttled.replicas", Type.LIST, List.of(), TopicSettings::requireReplicas,
            "Replicas that obey leader.replication.throttled.rate while they lead: partition:broker,... or * for all."));

    public static final Setting<List<String>> FOLLOWER_REPLICATION_THROTTLED_REPLICAS = declare(Setting.of(
            "follower.replication.throttled.replicas", Type.LIST, List.of(), TopicSettings::requireReplicas,
            "Replicas that obey follower.replication.throttled.rate while they follow: partition:broker,... or * for all."));

    // Features that this broker does not have. Only the value that does not need the feature is accepted.

    public static final Setting<Boolean> PREALLOCATE = declare(Setting.of(
            "preallocate", Type.BOOLEAN, false, onlyValue(false, null, "files grow as they are written"),
            "Whether the space for a new segment is reserved in advance. Only false is accepted.")
            .inheriting("log.preallocate"));

    public static final Setting<Boolean> REMOTE_STORAGE_ENABLE = declare(Setting.of(
            "remote.storage.enable", Type.BOOLEAN, false, onlyValue(false, null, "there is no tiered storage"),
            "Whether old segments are moved to remote storage. Only false is accepted."));

    // Tools that mirror topics copy these settings with their default values, so the broker must know them.
    static {
        unused("compression.gzip.level", Type.INT, -1, "the broker compresses with this level");
        unused("compression.lz4.level", Type.INT, 9, "the broker compresses with this level");
        unused("compression.zstd.level", Type.INT, 3, "the broker compresses with this level");
        unused("local.retention.ms", Type.LONG, -2L, "there is no tiered storage");
        unused("local.retention.bytes", Type.LONG, -2L, "there is no tiered storage");
        unused("max.decompressed.message.bytes", Type.INT, Integer.MAX_VALUE - 8, "the broker has a limit of its own");
        unused("errors.deadletterqueue.group.enable", Type.BOOLEAN, false, "there are no dead-letter topics");
        unused("remote.copy.lag.ms", Type.LONG, 0L, "there is no tiered storage");
        unused("remote.copy.lag.bytes", Type.LONG, -1L, "there is no tiered storage");
        unused("remote.log.copy.disable", Type.BOOLEAN, false, "there is no tiered storage");
        unused("remote.log.delete.on.disable", Type.BOOLEAN, false, "there is no tiered storage");
    }

    /** All settings above, in the same order. */
    public static final List<Setting<?>> ALL = Collections.unmodifiableList(DECLARED);

    private TopicSettings() {}

    private static <T> Setting<T> declare(Setting<T> setting) {
        DECLARED.add(setting);
        return setting;
    }

    private static <T> void unused(String name, Type type, T defaultValue, String why) {
        declare(Setting.of(name, type, defaultValue, onlyValue(defaultValue, null, why),
                "Only the default is accepted: " + why + "."));
    }

    /** Checks Kafka's range first, so that a value which Kafka rejects gets Kafka's error message. */
    private static ConfigDef.Validator onlyValue(Object value, ConfigDef.Validator kafkaRange, String why) {
        return ConfigDef.LambdaValidator.with((name, given) -> {
            if (kafkaRange != null) {
                kafkaRange.ensureValid(name, given);
            }
            if (!value.equals(given)) {
                throw new ConfigException(name, given, "Only " + value + " is supported: " + why);
            }
        }, () -> "[" + value + "]");
    }

    private static void requireReplicas(String name, Object value) {
        var replicas = (List<?>) value;
        if (!replicas.equals(List.of("*")) && !replicas.stream().allMatch(each -> each.toString().matches("(\\d+:\\d+)?"))) {
            throw new ConfigException(name, value, "Must be * or a list of partition:broker, such as 0:1,0:2,1:3");
        }
    }

    private static long days(int days) {
        return hours(24) * days;
    }

    private static long hours(int hours) {
        return hours * 3_600_000L;
    }
}
