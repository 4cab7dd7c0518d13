package shipping;

import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;

/** Reads settings from environment variables, so that one image runs everywhere. */
record Environment(Map<String, String> variables) {
    private static final String PREFIX = "KAFKA_";

    /** Returns the settings with the variables on top: {@code KAFKA_STATE_DIR} becomes {@code state.dir}. */
    Properties over(Map<?, ?> defaults) {
        var settings = new Properties();
        settings.putAll(defaults);
        variables.forEach((name, value) -> {
            if (name.startsWith(PREFIX)) {
                settings.put(name.substring(PREFIX.length()).toLowerCase(Locale.ROOT).replace('_', '.'), value);
            }
        });
        settings.put("bootstrap.servers", defaults.get("bootstrap.servers"));       // the command line has priority
        return settings;
    }

    String required(String name, String meaning) {
        var value = variables.getOrDefault(name, "");
        if (value.isBlank()) {
            throw new ConfigException("Set the environment variable " + name + " to " + meaning + ".");
        }
        return value;
    }

    boolean leavesGroup() {
        return (Boolean) parse("LEAVE_GROUP", "true", ConfigDef.Type.BOOLEAN);
    }

    String httpInterface() {
        return variables.getOrDefault("HTTP_INTERFACE", "127.0.0.1");
    }

    long rocksDbBytes() {
        var megabytes = (Integer) parse("ROCKSDB_MB", "128", ConfigDef.Type.INT);
        ConfigDef.Range.atLeast(16).ensureValid("ROCKSDB_MB", megabytes);
        return megabytes * 1024L * 1024;
    }

    private Object parse(String name, String defaultValue, ConfigDef.Type type) {
        return ConfigDef.parseType(name, variables.getOrDefault(name, defaultValue), type);
    }
}
