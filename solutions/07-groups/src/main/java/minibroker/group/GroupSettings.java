package minibroker.group;

import java.util.List;
import minibroker.runtime.Setting;
import org.apache.kafka.common.config.ConfigDef.Range;
import org.apache.kafka.common.config.ConfigDef.Type;

/** The settings of consumer groups, with Kafka's names and defaults. */
public final class GroupSettings {
    public static final Setting<Integer> GROUP_INITIAL_REBALANCE_DELAY_MS = Setting.of(
            "group.initial.rebalance.delay.ms", Type.INT, 3_000, Range.atLeast(0),
            "How long an empty group waits for more members after the first one has joined.");

    public static final Setting<Integer> GROUP_MIN_SESSION_TIMEOUT_MS = Setting.of(
            "group.min.session.timeout.ms", Type.INT, 6_000, Range.atLeast(0),
            "The shortest session timeout that a member of a classic group may ask for.");

    public static final Setting<Integer> GROUP_MAX_SESSION_TIMEOUT_MS = Setting.of(
            "group.max.session.timeout.ms", Type.INT, 1_800_000, Range.atLeast(0),
            "The longest session timeout that a member of a classic group may ask for.");

    public static final Setting<Integer> GROUP_MAX_SIZE = Setting.of(
            "group.max.size", Type.INT, Integer.MAX_VALUE, Range.atLeast(1),
            "How many members a classic group may have.");

    public static final List<Setting<?>> ALL = List.of(GROUP_INITIAL_REBALANCE_DELAY_MS, GROUP_MIN_SESSION_TIMEOUT_MS,
            GROUP_MAX_SESSION_TIMEOUT_MS, GROUP_MAX_SIZE);

    private GroupSettings() {}
}
