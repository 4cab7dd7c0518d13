package minibroker.runtime;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;

/**
 * Valid, immutable values for a list of known {@link Setting}s. A setting without a value has its default.
 *
 * <p>{@link #of} rejects invalid texts with Kafka's own messages ("Invalid value -1 for configuration segment.bytes: Value must
 * be at least 1048576").
 */
public final class Settings {
    private final List<Setting<?>> known;
    private final Map<String, Object> values;

    private Settings(List<Setting<?>> known, Map<String, Object> values) {
        this.known = known;
        this.values = values;
    }

    private static Map<String, Object> parse(List<Setting<?>> settings, Map<String, String> texts) {
        for (var unknown : unknownNames(settings, texts)) {
            throw new ConfigException("Unknown config name: " + unknown);
        }
        var definition = new ConfigDef();
        for (var setting : settings) {
            definition.define(setting.name(), setting.type(), setting.defaultValue(), setting.range(),
                    ConfigDef.Importance.MEDIUM, setting.documentation());
        }
        return definition.parse(texts);
    }

    /**
     * Returns the values of the {@code known} settings.
     *
     * @throws ConfigException if a value is invalid or a name is unknown; {@link #unknownNames} finds such names before
     */
    public static Settings of(List<Setting<?>> known, Map<String, String> texts) {
        return new Settings(known, parse(known, texts));
    }

    /** Returns the names in {@code texts} that do not belong to a known setting, in their order. */
    public static List<String> unknownNames(List<Setting<?>> known, Map<String, String> texts) {
        var unknown = new ArrayList<>(texts.keySet());
        known.forEach(setting -> unknown.remove(setting.name()));
        return unknown;
    }

    /** Returns the same settings with one value changed. Throws the same exceptions as {@link #of}. */
    public Settings with(String name, String value) {
        return with(Collections.singletonMap(name, value));
    }

    /** Does the same for several values. Only these are parsed. */
    public Settings with(Map<String, String> texts) {
        var changed = new LinkedHashMap<>(values);
        changed.putAll(parse(known.stream().filter(setting -> texts.containsKey(setting.name())).toList(), texts));
        return new Settings(known, changed);
    }

    /** Returns the value of a known setting. */
    @SuppressWarnings("unchecked")
    public <T> T get(Setting<T> setting) {
        if (!values.containsKey(setting.name())) {
            throw new IllegalStateException("broken invariant: " + setting.name() + " is not among these settings");
        }
        return (T) values.get(setting.name());
    }
}
