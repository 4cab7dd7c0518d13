package shipping;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.streams.StreamsConfig;

/** Reads settings from environment variables, so that one image runs everywhere. */
record Environment(Map<String, String> variables) {
    private static final String PREFIX = "KAFKA_";
    /** The settings that can follow each prefix. With a prefix, Kafka Streams passes a setting to only one of its clients. */
    private static final Map<String, Set<String>> CLIENT_SETTINGS = Map.of(
        "producer.", ProducerConfig.configNames(), "admin.", AdminClientConfig.configNames(),
        "consumer.", ConsumerConfig.configNames(), "main.consumer.", ConsumerConfig.configNames(),
        "restore.consumer.", ConsumerConfig.configNames(), "global.consumer.", ConsumerConfig.configNames());
    /** The clients have no list of the names that can follow these. */
    private static final List<String> OPEN_PREFIXES = List.of("topic.", "client.tag.", "config.providers.");

    /** Returns the settings with the variables on top: {@code KAFKA_STATE_DIR} becomes {@code state.dir}. */
    Properties over(Map<?, ?> defaults) {
        var settings = new Properties();
        settings.putAll(defaults);
        variables.forEach((name, value) -> {
            if (name.startsWith(PREFIX)) {
                settings.put(setting(name), value);
            }
        });
        settings.put("bootstrap.servers", defaults.get("bootstrap.servers"));       // the command line has priority
        return settings;
    }

    /** Returns the variables that look like settings, but that neither Kafka Streams nor a client knows. */
    List<String> unknown() {
        return variables.keySet().stream().filter(name -> name.startsWith(PREFIX) && !isKnown(setting(name))).sorted().toList();
    }

    /** Returns the variables with a client's prefix, such as {@code KAFKA_PRODUCER_ACKS}. A plain client ignores them. */
    List<String> prefixed() {
        return variables.keySet().stream().filter(name -> name.startsWith(PREFIX) && isKnown(setting(name)))
            .filter(name -> CLIENT_SETTINGS.keySet().stream().anyMatch(setting(name)::startsWith)).sorted().toList();
    }

    private static String setting(String variable) {
        return variable.substring(PREFIX.length()).toLowerCase(Locale.ROOT).replace('_', '.');
    }

    private static boolean isKnown(String setting) {
        for (var client : CLIENT_SETTINGS.entrySet()) {
            var name = setting.startsWith(client.getKey()) ? setting.substring(client.getKey().length()) : setting;
            if (client.getValue().contains(name)) {
                return true;
            }
        }
        return StreamsConfig.configDef().names().contains(setting) || OPEN_PREFIXES.stream().anyMatch(setting::startsWith);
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
