package shipping;

import brokerfromscratch.testkit.trial.ClientSettings;
import java.util.Properties;

/** Stands in for the project's settings while {@code lab} judges, because those need RocksDB. */
final class Settings {
    static final String READINGS = ClientSettings.READINGS;
    static final String DEAD_LETTERS = ClientSettings.DEAD_LETTERS;

    private Settings() {}

    static Properties producer(String bootstrapServers) {
        return new ClientSettings(bootstrapServers).producer();
    }

    static Properties consumer(String bootstrapServers, String group) {
        var settings = new ClientSettings(bootstrapServers).consumer();
        settings.put("group.id", group);
        settings.put("value.deserializer", Celsius.class);
        return settings;
    }
}
