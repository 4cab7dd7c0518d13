package minibroker.share;

import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import minibroker.runtime.Setting;
import minibroker.topics.GroupRules;
import minibroker.topics.GroupRules.Limited;
import org.apache.kafka.common.config.ConfigDef.Range;
import org.apache.kafka.common.config.ConfigDef.Type;
import org.apache.kafka.common.config.ConfigDef.ValidString;
import org.apache.kafka.common.config.ConfigException;

/**
 * The settings of share groups, with Kafka's names, defaults and limits. A group's value is
 * {@code configuration.group(image, groupId, RECORD_LOCK_DURATION_MS)}.
 */
public final class ShareGroupSettings {
    public static final Limited SESSION_TIMEOUT_MS = Limited.of("share.session.timeout.ms", 45_000, 1, 45_000, 60_000,
            "How long a member of a share group may be silent before it is removed. Its locks do not depend on this.");

    public static final Limited HEARTBEAT_INTERVAL_MS = Limited.of("share.heartbeat.interval.ms", 5_000, 1, 5_000, 15_000,
            "How often a member of a share group sends a heartbeat.");

    public static final Limited RECORD_LOCK_DURATION_MS = Limited.of("share.record.lock.duration.ms", 30_000, 1_000, 15_000,
            60_000, "How long a member may work on a record before it is delivered again, unless the member renews its lock.");

    public static final Limited DELIVERY_COUNT_LIMIT = Limited.of("share.delivery.count.limit", 5, 2, 2, 10,
            "After this many deliveries, a record is archived.");

    public static final Limited PARTITION_MAX_RECORD_LOCKS = Limited.of("share.partition.max.record.locks", 2_000, 100, 100,
            4_000, "How many records of a partition can be in flight, counted from the group's oldest unfinished record.");

    public static final Setting<String> AUTO_OFFSET_RESET = Setting.of(
            "share.auto.offset.reset", Type.STRING, "latest", ShareGroupSettings::checkReset,
            "Where the group begins with a topic that is new to it: earliest, latest, or for example by_duration:PT2H.");

    public static final Setting<String> ISOLATION_LEVEL = Setting.of(
            "share.isolation.level", Type.STRING, "read_uncommitted", ValidString.in("read_committed", "read_uncommitted"),
            "With read_committed, records of open and aborted transactions are not delivered.");

    public static final Setting<Boolean> RENEW_ACKNOWLEDGE_ENABLE = Setting.of(
            "share.renew.acknowledge.enable", Type.BOOLEAN, true, null,
            "Whether a member may renew its lock on a record.");

    public static final Setting<Integer> MAX_SIZE = Setting.of(
            "group.share.max.size", Type.INT, 200, Range.between(1, 1000),
            "How many members a share group may have.");

    public static final Setting<Integer> MAX_SHARE_SESSIONS = Setting.of(
            "group.share.max.share.sessions", Type.INT, 2_000, Range.atLeast(1),
            "How many members of share groups may fetch from one broker.");

    /** The settings that only a broker has. */
    public static final List<Setting<?>> ALL = List.of(MAX_SIZE, MAX_SHARE_SESSIONS);

    /** The settings that a single group can have. */
    public static final GroupRules OF_GROUPS = new GroupRules(SESSION_TIMEOUT_MS, HEARTBEAT_INTERVAL_MS,
            List.of(RECORD_LOCK_DURATION_MS, DELIVERY_COUNT_LIMIT, PARTITION_MAX_RECORD_LOCKS),
            List.of(AUTO_OFFSET_RESET, ISOLATION_LEVEL, RENEW_ACKNOWLEDGE_ENABLE));

    private static final String BY_DURATION = "by_duration:";

    private ShareGroupSettings() {}

    /** Returns how far back in time a value of {@link #AUTO_OFFSET_RESET} begins; empty unless it has a valid duration. */
    public static Optional<Duration> resetDuration(String reset) {
        try {
            return Optional.of(reset).filter(text -> text.startsWith(BY_DURATION))
                    .map(text -> Duration.parse(text.substring(BY_DURATION.length()))).filter(back -> !back.isNegative());
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    private static void checkReset(String name, Object value) {
        if (!List.of("earliest", "latest").contains(value) && resetDuration((String) value).isEmpty()) {
            throw new ConfigException(name, value, "It must be earliest, latest, or by_duration: with a duration such as PT2H.");
        }
    }
}
