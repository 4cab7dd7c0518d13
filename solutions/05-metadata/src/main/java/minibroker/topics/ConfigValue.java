package minibroker.topics;

import java.util.List;
import java.util.Map;
import minibroker.runtime.Setting;
import minibroker.runtime.Settings;
import org.apache.kafka.common.config.ConfigDef;

/**
 * A value of a setting, and where it was set.
 *
 * @param name      the name under which it was set: the setting's own, its broker-wide name or an alias
 * @param text      as it was written; null if the setting has no default
 * @param effective the text in the unit of the setting, if it was set under an alias with another unit
 */
record ConfigValue(String name, String text, String effective, Origin origin) {
    /** Where values are set. An earlier origin takes precedence over a later one. */
    enum Origin {
        GROUP,
        TOPIC,
        THIS_BROKER,
        ALL_BROKERS,
        PROPERTIES,
        DEFAULT;

        /** Kafka's number for this origin, see {@code DescribeConfigsResponse.ConfigSource}. */
        byte source() {
            return (byte) (this == GROUP ? 8 : ordinal());
        }
    }

    /**
     * Returns this value as it is written after parsing: {@code true} for {@code True}, {@code 0.5} for {@code .50}, and a list
     * without blanks or repetitions. As in Kafka, only a topic's or group's own value changes its {@code text}, too.
     */
    ConfigValue normalized(Setting<?> setting) {
        if (origin == Origin.DEFAULT) {
            return this;
        }
        var parsed = Settings.of(List.of(setting), Map.of(setting.name(), effective)).get(setting);
        var usual = ConfigDef.convertToString(parsed, setting.type());
        return new ConfigValue(name, origin == Origin.TOPIC || origin == Origin.GROUP ? usual : text, usual, origin);
    }
}
