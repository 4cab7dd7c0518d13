package minibroker.reconciliation;

import java.util.List;
import minibroker.runtime.Setting;
import minibroker.runtime.Settings;
import org.apache.kafka.common.config.ConfigDef.Range;
import org.apache.kafka.common.config.ConfigDef.Type;
import org.apache.kafka.common.config.ConfigException;

/** The settings of groups with {@code group.protocol=consumer}, with Kafka's names and defaults. */
public final class ConsumerGroupSettings {
    public static final Setting<Integer> SESSION_TIMEOUT_MS = Setting.of(
            "group.consumer.session.timeout.ms", Type.INT, 45_000, Range.atLeast(1),
            "How long a member with group.protocol=consumer may be silent before it is removed.");

    public static final Setting<Integer> HEARTBEAT_INTERVAL_MS = Setting.of(
            "group.consumer.heartbeat.interval.ms", Type.INT, 5_000, Range.atLeast(1),
            "How often a member with group.protocol=consumer sends a heartbeat.");

    public static final Setting<Integer> MAX_SIZE = Setting.of(
            "group.consumer.max.size", Type.INT, Integer.MAX_VALUE, Range.atLeast(1),
            "How many members a group with group.protocol=consumer may have.");

    public static final List<Setting<?>> ALL = List.of(SESSION_TIMEOUT_MS, HEARTBEAT_INTERVAL_MS, MAX_SIZE);

    private ConsumerGroupSettings() {}

    /** Throws a {@link ConfigException} if members would be removed between two heartbeats. */
    public static void validate(Settings settings) {
        if (settings.get(HEARTBEAT_INTERVAL_MS) >= settings.get(SESSION_TIMEOUT_MS)) {
            throw new ConfigException(HEARTBEAT_INTERVAL_MS.name(), settings.get(HEARTBEAT_INTERVAL_MS),
                    "It must be less than " + SESSION_TIMEOUT_MS.name() + ", which is " + settings.get(SESSION_TIMEOUT_MS));
        }
    }
}
