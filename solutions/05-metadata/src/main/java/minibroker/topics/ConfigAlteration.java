package minibroker.topics;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataRecord.ConfigRecord;
import minibroker.metadata.MetadataRecord.ResourceKind;
import minibroker.runtime.Setting;
import minibroker.runtime.Settings;
import minibroker.wire.StorableTexts;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.protocol.Errors;

/**
 * Decides how IncrementalAlterConfigs changes one resource. Returns the records for that, or throws an {@link ApiException} or
 * a {@link ConfigException}.
 *
 * <p>The rules and messages are Kafka's ({@code ConfigAdminManager}, {@code ConfigurationControlManager}), with one difference:
 * a setting that no layer declares is rejected for brokers as well. Kafka stores it, because a plug-in may read it.
 */
final class ConfigAlteration {
    private final Configuration configuration;
    private final MetadataImage image;
    private final AlterConfigsResource resource;

    ConfigAlteration(Configuration configuration, MetadataImage image, AlterConfigsResource resource) {
        this.configuration = configuration;
        this.image = image;
        this.resource = resource;
    }

    List<ConfigRecord> ofTopic() {
        var name = resource.resourceName();
        checkNamesAndNulls();
        var after = after(ResourceKind.TOPIC, configuration.topicSettings());
        if (name.isEmpty()) {
            throw invalid("Default topic resources are not allowed.");
        }
        Topic.validate(name);
        configuration.checkTopic(image, after);
        if (image.topic(name).isEmpty()) {
            throw Errors.UNKNOWN_TOPIC_OR_PARTITION.exception("The topic '" + name + "' does not exist.");
        }
        return records(ResourceKind.TOPIC, after);
    }

    /** The group need not exist, and keeps its settings when it is deleted. */
    List<ConfigRecord> ofGroup() {
        checkNamesAndNulls();
        var after = after(ResourceKind.GROUP, configuration.groupSettings());
        if (resource.resourceName().isEmpty()) {
            throw invalid("Default group resources are not allowed.");
        }
        configuration.checkGroup(image, after);
        return records(ResourceKind.GROUP, after);
    }

    List<ConfigRecord> ofBroker(int nodeId) {
        checkNamesAndNulls();
        checkNodeId(nodeId);
        var after = after(ResourceKind.BROKER, configuration.brokerSettings());
        // A setting that was never set may be reset, because that changes nothing.
        var fixed = resource.configs().stream()
                .map(AlterableConfig::name)
                .filter(name -> after.containsKey(name) && !configuration.isDynamic(name))
                .toList();
        if (!fixed.isEmpty()) {
            throw invalid("Cannot update these configs dynamically: " + fixed);
        }
        try {
            Settings.of(configuration.brokerSettings(), after);
        } catch (ConfigException e) {
            throw invalid(e.getMessage());
        }
        return records(ResourceKind.BROKER, after);
    }

    private void checkNamesAndNulls() {
        var changes = resource.configs();
        if (changes.stream().map(AlterableConfig::name).distinct().count() < changes.size()) {
            throw invalid("Error due to duplicate config keys");
        }
        var nulls = changes.stream()
                .filter(change -> change.value() == null && operation(change) != OpType.DELETE)
                .map(AlterableConfig::name)
                .toList();
        if (!nulls.isEmpty()) {
            throw invalid("Null value not supported for : " + String.join(", ", nulls));
        }
    }

    private void checkNodeId(int nodeId) {
        var name = resource.resourceName();
        try {
            if (!name.equals(MetadataImage.ALL_BROKERS) && Integer.parseInt(name) != nodeId) {
                throw invalid("Unexpected broker id, expected %d, but received %s".formatted(nodeId, name));
            }
        } catch (NumberFormatException e) {
            throw invalid("Node id must be an integer, but it is: " + name);
        }
    }

    /** Returns the settings of the resource after all changes. */
    private Map<String, String> after(ResourceKind kind, List<Setting<?>> known) {
        var after = new LinkedHashMap<>(image.configOf(kind, resource.resourceName()));
        for (var change : resource.configs()) {
            var setting = known.stream().filter(each -> each.name().equals(change.name())).findFirst();
            if (kind == ResourceKind.BROKER && setting.isEmpty() && operation(change) != OpType.DELETE) {
                throw Errors.INVALID_CONFIG.exception("Unknown broker config name: " + change.name());
            }
            after.compute(change.name(), (name, before) -> switch (operation(change)) {
                case SET -> change.value();
                case DELETE -> null;
                case APPEND, SUBTRACT -> changedList(kind, change, setting, before);
            });
        }
        return after;
    }

    /** A list is changed from the value that was set before, or else from the default. */
    private static String changedList(ResourceKind kind, AlterableConfig change, Optional<Setting<?>> setting, String before) {
        var operation = operation(change);
        if (setting.isEmpty() || setting.get().type() != ConfigDef.Type.LIST) {
            throw Errors.INVALID_CONFIG.exception(kind != ResourceKind.BROKER
                    ? "Can't %s to key %s because its type is not LIST.".formatted(operation, change.name())
                    : "Config value %s is not allowed for config key: %s"
                            .formatted(operation.name().toLowerCase(Locale.ROOT), change.name()));
        }
        var list = new LinkedHashSet<>(partsOf(before != null ? before : Configuration.defaultOf(setting.get()).text()));
        if (operation == OpType.APPEND) {
            list.addAll(partsOf(change.value()));
        } else {
            list.removeAll(partsOf(change.value()));
        }
        var value = String.join(",", list);
        if (operation == OpType.APPEND && !StorableTexts.fits(value)) {
            throw invalid("The value of %s would take more than %d bytes.".formatted(change.name(), StorableTexts.MAX_BYTES));
        }
        return value;
    }

    private static List<String> partsOf(String listOrNull) {
        return listOrNull == null ? List.of() : Arrays.stream(listOrNull.split(",")).filter(part -> !part.isEmpty()).toList();
    }

    /** Returns records for the settings that have a new value. */
    private List<ConfigRecord> records(ResourceKind kind, Map<String, String> after) {
        var before = image.configOf(kind, resource.resourceName());
        return resource.configs().stream()
                .filter(change -> !Objects.equals(before.get(change.name()), after.get(change.name())))
                .map(change -> new ConfigRecord(kind, resource.resourceName(), change.name(), after.get(change.name())))
                .toList();
    }

    private static OpType operation(AlterableConfig change) {
        var operation = OpType.forId(change.configOperation());
        if (operation == null) {
            throw invalid("Unknown operations type " + change.configOperation());
        }
        return operation;
    }

    private static ApiException invalid(String message) {
        return Errors.INVALID_REQUEST.exception(message);
    }
}
