package minibroker.reconciliation;

import java.util.List;
import minibroker.runtime.Setting;
import minibroker.topics.GroupRules;
import minibroker.topics.GroupRules.Limited;
import org.apache.kafka.common.config.ConfigDef.CaseInsensitiveValidString;
import org.apache.kafka.common.config.ConfigDef.Range;
import org.apache.kafka.common.config.ConfigDef.Type;

/** The settings of groups with {@code group.protocol=consumer}, with Kafka's names and defaults. */
public final class ConsumerGroupSettings {
    public static final Limited SESSION_TIMEOUT_MS = Limited.of("consumer.session.timeout.ms", 45_000, 1, 45_000, 60_000,
            "How long a member with group.protocol=consumer may be silent before it is removed.");

    public static final Limited HEARTBEAT_INTERVAL_MS = Limited.of("consumer.heartbeat.interval.ms", 5_000, 1, 5_000, 15_000,
            "How often a member with group.protocol=consumer sends a heartbeat.");

    /** The settings that a single group can have. */
    public static final GroupRules OF_GROUPS = new GroupRules(SESSION_TIMEOUT_MS, HEARTBEAT_INTERVAL_MS, List.of(), List.of());

    public static final Setting<Integer> MAX_SIZE = Setting.of(
            "group.consumer.max.size", Type.INT, Integer.MAX_VALUE, Range.atLeast(1),
            "How many members a group with group.protocol=consumer may have.");

    public static final Setting<String> MIGRATION_POLICY = Setting.of(
            "group.consumer.migration.policy", Type.STRING, "bidirectional",
            CaseInsensitiveValidString.in("bidirectional", "upgrade", "downgrade", "disabled"),
            "In which directions a group with members may change its protocol: upgrade (from classic to consumer), downgrade, "
                    + "bidirectional or disabled.");

    /** The settings that only the broker has. */
    public static final List<Setting<?>> ALL = List.of(MAX_SIZE, MIGRATION_POLICY);

    private ConsumerGroupSettings() {}
}
