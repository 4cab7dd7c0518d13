package minibroker.topics;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import minibroker.log.TopicSettings;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataRecord.ResourceKind;
import minibroker.runtime.Setting;
import minibroker.runtime.Settings;
import minibroker.topics.ConfigValue.Origin;
import minibroker.topics.GroupRules.Limited;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;

/**
 * Finds the values of settings. A setting can be set in several places, and the first one in this list that has a value takes
 * precedence:
 *
 * <pre>
 *   a topic's setting           a broker's setting
 *   -----------------           ------------------
 *   the topic
 *   this broker, at run time    this broker, at run time          metadata, resource BROKER "1"
 *   all brokers, at run time    all brokers, at run time          metadata, resource BROKER ""
 *   server.properties           server.properties
 *   the default                 the default
 * </pre>
 *
 * For a broker, a topic's setting has another name ({@code log.retention.ms} for {@code retention.ms}), which may have aliases
 * in larger units ({@code log.retention.hours}). A group's setting comes from the group, or else from server.properties, where
 * its name begins with {@code group.}, or else from the default.
 *
 * <p>Immutable, because the values that can change are in the image. Kafka: {@code DynamicBrokerConfig},
 * {@code KafkaConfigSchema} and {@code ConfigHelper}.
 */
public final class Configuration {
    private final int nodeId;
    private final List<Setting<?>> topicSettings;
    private final List<Setting<?>> brokerSettings;
    private final List<Setting<?>> dynamicSettings;
    private final List<SettingAlias> aliases;
    private final Map<String, String> properties;
    private final List<GroupRules> groupRules;
    private final List<Setting<?>> groupSettings;
    private final Settings atStart;
    private final LastResult<Settings> ofBroker = new LastResult<>();          // requests ask for each topic or partition
    private final LastResult<Settings> topicDefaults = new LastResult<>();
    private final LastResult<Settings> ofTopic = new LastResult<>();

    /**
     * @param topicSettings   the settings of topics; their broker-wide counterparts are added to the broker's settings
     * @param brokerSettings  all other settings of brokers
     * @param dynamicSettings those of {@code brokerSettings} that can change while the broker runs
     * @param groupRules      the settings of each kind of group; their defaults and limits are added to the broker's settings
     * @param aliases         the smallest unit first
     * @param properties      the content of server.properties; names that are no broker settings are ignored
     * @throws ConfigException if a property has an invalid value
     */
    public Configuration(int nodeId, List<Setting<?>> topicSettings, List<Setting<?>> brokerSettings,
            List<Setting<?>> dynamicSettings, List<GroupRules> groupRules, List<SettingAlias> aliases,
            Map<String, String> properties) {
        this.nodeId = nodeId;
        this.dynamicSettings = dynamicSettings;
        this.topicSettings = topicSettings;
        this.aliases = aliases;
        this.brokerSettings = new ArrayList<>(brokerSettings);
        topicSettings.stream().filter(setting -> setting.brokerName() != null).map(Setting::brokerWide)
                .forEach(this.brokerSettings::add);
        aliases.stream().map(SettingAlias::alias).forEach(this.brokerSettings::add);
        groupRules.forEach(rules -> this.brokerSettings.addAll(rules.ofBrokers()));
        this.groupRules = groupRules;
        this.groupSettings = groupRules.stream().flatMap(GroupRules::ofGroups).toList();
        this.properties = known(this.brokerSettings, properties);
        this.atStart = Settings.of(this.brokerSettings, this.properties);
        groupRules.forEach(rules -> rules.checkDefaults(atStart));
    }

    private static Map<String, String> known(List<Setting<?>> settings, Map<String, String> values) {
        var known = new LinkedHashMap<>(values);
        Settings.unknownNames(settings, values).forEach(known::remove);
        return known;
    }

    public List<Setting<?>> topicSettings() {
        return topicSettings;
    }

    public List<Setting<?>> brokerSettings() {
        return brokerSettings;
    }

    public List<Setting<?>> groupSettings() {
        return groupSettings;
    }

    /** Returns true if a broker's setting can change while the broker runs. All defaults for topics can. */
    public boolean isDynamic(String brokerSetting) {
        return topicSettings.stream().anyMatch(setting -> brokerSetting.equals(setting.brokerName()))
                || dynamicSettings.stream().anyMatch(setting -> brokerSetting.equals(setting.name()));
    }

    // ---- the effective values ----

    /** Returns the settings of this broker. */
    public Settings broker(MetadataImage image) {
        return ofBroker.of(setAtRunTime(image), () -> {
            var values = new LinkedHashMap<String, String>();
            brokerSettings.forEach(setting -> values.put(setting.name(), brokerValues(image, setting).get(0).effective()));
            return Settings.of(brokerSettings, values);
        });
    }

    /** Returns the parts of an image on which the settings of this broker, and so the defaults for topics, depend. */
    List<Map<String, String>> setAtRunTime(MetadataImage image) {
        return List.of(image.brokerConfig(nodeId), image.defaultBrokerConfig());
    }

    /** Returns the settings of a topic. A topic that has none of its own has those of the broker. */
    public Settings topic(MetadataImage image, String topicName) {
        // A broker with more layers may have set others that this one does not know.
        return topic(image, known(topicSettings, image.topicConfig(topicName)));
    }

    private Settings topic(MetadataImage image, Map<String, String> own) {
        var defaults = topicDefaults.of(setAtRunTime(image), () -> inheriting(topicSettings, image, Map.of()));
        return own.isEmpty() ? defaults : ofTopic.of(List.of(defaults, new LinkedHashMap<>(own)), () -> defaults.with(own));
    }

    private Settings inheriting(List<Setting<?>> settings, MetadataImage image, Map<String, String> own) {
        var values = new LinkedHashMap<String, String>();
        settings.stream().filter(setting -> setting.brokerName() != null).forEach(setting ->
                values.put(setting.name(), brokerValues(image, setting.brokerWide()).get(0).effective()));
        values.putAll(own);
        return Settings.of(settings, values);
    }

    /** Throws a {@link ConfigException} with Kafka's message if a topic cannot have these settings. */
    void checkTopic(MetadataImage image, Map<String, String> own) {
        for (var unknown : Settings.unknownNames(topicSettings, own)) {
            throw new ConfigException("Unknown topic config name: " + unknown);
        }
        var settings = topic(image, own);
        long minMs = settings.get(TopicSettings.MIN_COMPACTION_LAG_MS);
        long maxMs = settings.get(TopicSettings.MAX_COMPACTION_LAG_MS);
        var setsALag = own.containsKey(TopicSettings.MIN_COMPACTION_LAG_MS.name())
                || own.containsKey(TopicSettings.MAX_COMPACTION_LAG_MS.name());
        if (setsALag && minMs > maxMs) {                            // Kafka: LogConfig.validateValues
            throw new ConfigException("conflict topic config setting %s (%d) > %s (%d)".formatted(
                    TopicSettings.MIN_COMPACTION_LAG_MS.name(), minMs, TopicSettings.MAX_COMPACTION_LAG_MS.name(), maxMs));
        }
    }

    /** Returns a setting of a group, which need not exist. This is cheap enough for each request. */
    @SuppressWarnings("unchecked")
    public <T> T group(MetadataImage image, String groupId, Setting<T> setting) {
        var own = image.configOf(ResourceKind.GROUP, groupId).get(setting.name());
        if (own != null) {
            return (T) ConfigDef.parseType(setting.name(), own, setting.type());
        }
        return setting.brokerName() == null ? setting.defaultValue() : atStart.get(setting.brokerWide());
    }

    /** The same for a setting with limits. They apply to the group's own value even if they were wider when it was set. */
    public int group(MetadataImage image, String groupId, Limited limited) {
        int value = group(image, groupId, limited.setting());
        var isOwn = image.configOf(ResourceKind.GROUP, groupId).containsKey(limited.setting().name());
        return isOwn ? limited.nearest(value, atStart) : value;
    }

    /** Throws a {@link ConfigException} with Kafka's message if a group cannot have these settings. */
    void checkGroup(MetadataImage image, Map<String, String> own) {
        for (var unknown : Settings.unknownNames(groupSettings, own)) {
            throw new ConfigException("Unknown group config name: " + unknown);
        }
        var settings = inheriting(groupSettings, image, own);
        groupRules.forEach(rules -> rules.check(own, settings, atStart));
    }

    // ---- all values of a setting ----

    /** Returns all values of a topic's or group's setting, the effective one first. */
    List<ConfigValue> values(MetadataImage image, Setting<?> setting, ResourceKind kind, String name) {
        var values = new ArrayList<ConfigValue>();
        collect(image.configOf(kind, name), kind == ResourceKind.GROUP ? Origin.GROUP : Origin.TOPIC, setting, values);
        values.addAll(setting.brokerName() != null ? brokerValues(image, setting.brokerWide()) : List.of(defaultOf(setting)));
        return values;
    }

    /** Returns all values of a broker's setting, the effective one first. The last one is the default, whose text may be null. */
    List<ConfigValue> brokerValues(MetadataImage image, Setting<?> setting) {
        var values = new ArrayList<ConfigValue>();
        collect(image.brokerConfig(nodeId), Origin.THIS_BROKER, setting, values);
        collect(image.defaultBrokerConfig(), Origin.ALL_BROKERS, setting, values);
        collect(properties, Origin.PROPERTIES, setting, values);
        values.add(defaultOf(setting));
        return values;
    }

    private void collect(Map<String, String> place, Origin origin, Setting<?> setting, List<ConfigValue> values) {
        var text = place.get(setting.name());
        if (text != null) {
            values.add(new ConfigValue(setting.name(), text, text, origin));
        }
        for (var alias : aliases) {
            var aliasText = place.get(alias.alias().name());
            if (aliasText != null && alias.of().equals(setting.name())) {
                values.add(new ConfigValue(alias.alias().name(), aliasText, alias.translate(aliasText), origin));
            }
        }
    }

    static ConfigValue defaultOf(Setting<?> setting) {
        var text = ConfigDef.convertToString(setting.defaultValue(), setting.type());
        return new ConfigValue(setting.name(), text, text, Origin.DEFAULT);
    }
}
