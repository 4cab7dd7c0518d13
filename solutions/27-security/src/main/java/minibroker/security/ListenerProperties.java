package minibroker.security;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.security.auth.login.AppConfigurationEntry;
import minibroker.runtime.Setting;
import minibroker.runtime.Settings;
import org.apache.kafka.common.config.ConfigException;

/**
 * The properties of a broker as one listener sees them. The first of these that is set counts:
 *
 * <pre>
 *   listener.name.external.plain.sasl.jaas.config     for one mechanism of the listener EXTERNAL
 *   listener.name.external.sasl.jaas.config           for that listener
 *   sasl.jaas.config                                  for all listeners
 * </pre>
 *
 * @param used     collects the names of the properties that have an effect
 * @param jaasFile returns the login modules of a listener in the JAAS file; they count if no {@code sasl.jaas.config} does
 */
public record ListenerProperties(String listener, Map<String, String> all, Set<String> used,
        Function<String, List<AppConfigurationEntry>> jaasFile) {
    /** Returns the name of the property that is for this listener and this mechanism alone. */
    String ownName(String mechanism, String setting) {
        var prefix = "listener.name." + listener + "." + (mechanism.isEmpty() ? "" : mechanism + ".");
        return prefix.toLowerCase(Locale.ROOT) + setting;
    }

    /** Returns the name of the property that counts; {@code mechanism} is empty for settings that do not depend on one. */
    Optional<String> nameOf(String mechanism, String setting) {
        return Stream.of(ownName(mechanism, setting), ownName("", setting), setting).filter(all::containsKey).findFirst();
    }

    Optional<String> text(String mechanism, String setting) {
        return nameOf(mechanism, setting).map(name -> {
            if (all.get(name).contains("${") && all.containsKey("config.providers")) {       // it would become the password
                throw new ConfigException(name + " has a placeholder, but config.providers is not supported; write the value");
            }
            used.add(name);
            return all.get(name).trim();
        });
    }

    <T> T get(String mechanism, Setting<T> setting) {
        var texts = text(mechanism, setting.name()).map(text -> Map.of(setting.name(), text)).orElse(Map.of());
        return Settings.of(List.of(setting), texts).get(setting);
    }

    /** Throws a {@link ConfigException} if the setting names a class. We would not load it, and so not do what it does. */
    public void requireNoPlugin(String mechanism, String setting, String kafkasDefault) {
        text(mechanism, setting).filter(name -> !name.isEmpty() && !name.equals(kafkasDefault)).ifPresent(name -> {
            throw new ConfigException(nameOf(mechanism, setting).orElseThrow(), name,
                    "This broker loads no such classes, so it cannot give the protection that this one stands for");
        });
    }

    @Override
    public String toString() {
        return "the properties of " + listener;                 // they contain passwords
    }
}
