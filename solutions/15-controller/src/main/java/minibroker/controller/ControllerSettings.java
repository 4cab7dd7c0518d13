package minibroker.controller;

import java.util.List;
import minibroker.runtime.Setting;
import org.apache.kafka.common.config.ConfigDef.Range;
import org.apache.kafka.common.config.ConfigDef.Type;

/** Settings of the controller, with Kafka's names and defaults. Only the session timeout is shorter. */
public final class ControllerSettings {
    public static final Setting<Integer> BROKER_SESSION_TIMEOUT_MS = Setting.of("broker.session.timeout.ms", Type.INT, 3_000,
            Range.atLeast(1), "A broker that the controller has not heard from for this time no longer leads partitions. One that "
                    + "refuses connections loses them immediately. Kafka's default is 9000.");

    public static final Setting<Boolean> AUTO_LEADER_REBALANCE_ENABLE = Setting.of("auto.leader.rebalance.enable",
            Type.BOOLEAN, true, null, "Whether the controller returns partitions to their preferred leaders from time to time.");

    public static final Setting<Long> LEADER_IMBALANCE_CHECK_INTERVAL_SECONDS = Setting.of(
            "leader.imbalance.check.interval.seconds", Type.LONG, 300L, Range.atLeast(1),
            "How often the controller returns partitions to their preferred leaders.");

    public static final Setting<Boolean> CONTROLLED_SHUTDOWN_ENABLE = Setting.of("controlled.shutdown.enable", Type.BOOLEAN, true,
            null, "Whether a broker that stops first lets others lead its partitions.");

    public static final List<Setting<?>> ALL = List.of(BROKER_SESSION_TIMEOUT_MS, AUTO_LEADER_REBALANCE_ENABLE,
            LEADER_IMBALANCE_CHECK_INTERVAL_SECONDS, CONTROLLED_SHUTDOWN_ENABLE);

    private ControllerSettings() {}
}
