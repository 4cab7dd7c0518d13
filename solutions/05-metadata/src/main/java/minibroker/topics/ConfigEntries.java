package minibroker.topics;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataRecord.ResourceKind;
import minibroker.runtime.Setting;
import minibroker.topics.ConfigValue.Origin;
import minibroker.wire.StorableTexts;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsSynonym;
import org.apache.kafka.common.requests.DescribeConfigsResponse.ConfigType;

/**
 * Lists the settings of one resource for the responses to DescribeConfigs and CreateTopics.
 *
 * <p>DescribeConfigs shows the effective value of a topic, group or broker in its {@linkplain ConfigValue#normalized usual form}.
 * The other values stay as they were typed, and so do all in the response to CreateTopics. Kafka: {@code ConfigHelper} and
 * {@code KafkaConfigSchema}.
 */
final class ConfigEntries {
    private final Configuration configuration;
    private final boolean normalizesTopics;
    private final LastResult<Map<String, DescribeConfigsResourceResult>> inherited = new LastResult<>();       // by name

    /** All topics that this object lists share the entries of their inherited settings, so a change of one affects all. */
    private ConfigEntries(Configuration configuration, boolean normalizesTopics) {
        this.configuration = configuration;
        this.normalizesTopics = normalizesTopics;
    }

    static ConfigEntries forDescribeConfigs(Configuration configuration) {
        return new ConfigEntries(configuration, true);
    }

    static ConfigEntries forCreateTopics(Configuration configuration) {
        return new ConfigEntries(configuration, false);
    }

    /** Lists the settings of a topic; an internal one only if it was set. */
    List<DescribeConfigsResourceResult> ofTopic(MetadataImage image, String topic) {
        var shared = inherited.of(configuration.setAtRunTime(image), LinkedHashMap::new);
        var own = image.topicConfig(topic);
        var entries = new ArrayList<DescribeConfigsResourceResult>();
        for (var setting : configuration.topicSettings()) {
            if (own.containsKey(setting.name())) {
                entries.add(topicEntry(image, setting, topic));
            } else if (!setting.internal()) {
                entries.add(shared.computeIfAbsent(setting.name(), name -> topicEntry(image, setting, topic)));
            }
        }
        return entries;
    }

    private DescribeConfigsResourceResult topicEntry(MetadataImage image, Setting<?> setting, String topic) {
        var values = configuration.values(image, setting, ResourceKind.TOPIC, topic);
        var entry = normalizesTopics ? normalizedEntry(setting, values, false) : entry(setting, values, false);
        if (setting.brokerName() == null) {                     // then Kafka omits the default
            entry.synonyms().removeIf(synonym -> synonym.source() == Origin.DEFAULT.source());
        }
        return entry;
    }

    /** Lists the settings of a group; an internal one only if it was set. */
    static List<DescribeConfigsResourceResult> ofGroup(Configuration configuration, MetadataImage image, String groupId) {
        var own = image.configOf(ResourceKind.GROUP, groupId);
        return configuration.groupSettings().stream().filter(setting -> !setting.internal() || own.containsKey(setting.name()))
                .map(setting -> normalizedEntry(setting, configuration.values(image, setting, ResourceKind.GROUP, groupId),
                        false))
                .toList();
    }

    /** Lists the settings of this broker; an internal one only if it can change, and has a value besides its default. */
    static List<DescribeConfigsResourceResult> ofBroker(Configuration configuration, MetadataImage image) {
        return configuration.brokerSettings().stream()
                .filter(setting -> !setting.internal() || configuration.isDynamic(setting.name())
                        && configuration.brokerValues(image, setting).size() > 1)
                .map(setting -> normalizedEntry(setting, configuration.brokerValues(image, setting),
                        !configuration.isDynamic(setting.name())))
                .toList();
    }

    /** Lists only what was set for all brokers. */
    static List<DescribeConfigsResourceResult> ofAllBrokers(Configuration configuration, MetadataImage image) {
        return configuration.brokerSettings().stream()
                .filter(setting -> image.defaultBrokerConfig().containsKey(setting.name()))
                .map(setting -> entry(setting, configuration.brokerValues(image, setting).stream()
                        .filter(value -> value.origin() == Origin.ALL_BROKERS).toList(), false))
                .toList();
    }

    private static DescribeConfigsResourceResult normalizedEntry(Setting<?> setting, List<ConfigValue> values, boolean readOnly) {
        var shown = new ArrayList<>(values);
        shown.set(0, values.get(0).normalized(setting));
        return entry(setting, shown, readOnly);
    }

    private static DescribeConfigsResourceResult entry(Setting<?> setting, List<ConfigValue> values, boolean readOnly) {
        var secret = setting.type().isSensitive();
        var entry = new DescribeConfigsResourceResult()
                .setName(setting.name())
                .setValue(secret ? null : StorableTexts.shortened(values.get(0).effective()))
                .setReadOnly(readOnly)
                .setConfigSource(values.get(0).origin().source())
                .setIsSensitive(secret)
                .setConfigType(ConfigType.valueOf(setting.type().name()).id())
                .setDocumentation(setting.documentation());
        values.stream().filter(value -> value.text() != null).forEach(value -> entry.synonyms().add(new DescribeConfigsSynonym()
                .setName(value.name())
                .setValue(secret ? null : StorableTexts.shortened(value.text()))
                .setSource(value.origin().source())));
        return entry;
    }
}
