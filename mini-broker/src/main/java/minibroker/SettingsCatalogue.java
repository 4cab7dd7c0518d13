package minibroker;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import minibroker.compaction.CleanerSettings;
import minibroker.controller.ControllerSettings;
import minibroker.fetch.FetchSettings;
import minibroker.group.GroupSettings;
import minibroker.idempotence.IdempotenceSettings;
import minibroker.log.LogDirectorySettings;
import minibroker.log.TopicSettings;
import minibroker.offset.OffsetSettings;
import minibroker.quorum.QuorumSettings;
import minibroker.reassignment.ThrottleSettings;
import minibroker.reconciliation.ConsumerGroupSettings;
import minibroker.replication.ReplicationSettings;
import minibroker.runtime.Setting;
import minibroker.security.SecuritySettings;
import minibroker.share.ShareGroupSettings;
import minibroker.topics.Configuration;
import minibroker.topics.GroupRules;
import minibroker.topics.SettingAlias;
import minibroker.topics.TopicDefaults;
import minibroker.transaction.TransactionSettings;
import minibroker.wire.WireSettings;
import org.apache.kafka.common.config.ConfigDef.Type;

/**
 * The settings of all layers. A new layer adds its own here, in one line. Any other setting is rejected if it comes through
 * Admin, and listed in a warning if it is in a properties file. The tables of SETTINGS.md are generated from these lists.
 */
final class SettingsCatalogue {
    static final List<Setting<?>> OF_TOPICS = TopicSettings.ALL;

    static final List<GroupRules> OF_GROUPS = List.of(ConsumerGroupSettings.OF_GROUPS, ShareGroupSettings.OF_GROUPS);

    static final List<Setting<?>> OF_BROKERS = together(
            NodeSettings.ALL,
            LogDirectorySettings.ALL,
            WireSettings.ALL,
            TopicDefaults.ALL,
            FetchSettings.ALL,
            GroupSettings.ALL,
            ConsumerGroupSettings.ALL,
            ShareGroupSettings.ALL,
            OffsetSettings.ALL,
            CleanerSettings.ALL,
            ReplicationSettings.ALL,
            ThrottleSettings.ALL,
            ControllerSettings.ALL,
            QuorumSettings.ALL,
            IdempotenceSettings.ALL,
            SecuritySettings.ALL,
            TransactionSettings.ALL);

    /** The settings of brokers that can change while they run, besides the defaults for topics. */
    private static final List<Setting<?>> DYNAMIC = ThrottleSettings.ALL;

    /** Names for the same settings with larger units. If both are given, the smaller unit has priority. */
    static final List<SettingAlias> ALIASES = List.of(
            alias("log.retention.minutes", "log.retention.ms", TimeUnit.MINUTES),
            alias("log.retention.hours", "log.retention.ms", TimeUnit.HOURS),
            alias("log.roll.hours", "log.roll.ms", TimeUnit.HOURS),
            alias("log.roll.jitter.hours", "log.roll.jitter.ms", TimeUnit.HOURS));

    private SettingsCatalogue() {}

    /** Returns the configuration of one node. */
    static Configuration configuration(int nodeId, Map<String, String> properties) {
        return new Configuration(nodeId, OF_TOPICS, OF_BROKERS, DYNAMIC, OF_GROUPS, ALIASES, properties);
    }

    @SafeVarargs
    private static List<Setting<?>> together(List<Setting<?>>... layers) {
        var all = new ArrayList<Setting<?>>();
        for (var layer : layers) {
            all.addAll(layer);
        }
        return List.copyOf(all);
    }

    private static SettingAlias alias(String name, String of, TimeUnit unit) {
        var setting = Setting.<Integer>of(name, Type.INT, null, null, "The same as " + of + ", in "
                + unit.name().toLowerCase(Locale.ROOT) + ".");
        return new SettingAlias(setting, of, unit.toMillis(1));
    }
}
