package minibroker.security;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.JaasContext;

/**
 * The settings of one mechanism on one listener. Most of them are the options of a login module, in the syntax of JAAS:
 *
 * <pre>
 *   org.apache.kafka.common.security.plain.PlainLoginModule required
 *       username="broker" password="secret-1"             how this node logs in at the others
 *       user_broker="secret-1" user_alice="secret-2";     who can log in here; only for PLAIN
 * </pre>
 *
 * @param sessionMs how long a login is valid; 0 means for ever
 */
public record SaslMechanism(String name, Map<String, Password> options, long sessionMs) {
    static final List<String> SUPPORTED = List.of("PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512");
    private static final List<String> MODULES = List.of("org.apache.kafka.common.security.plain.PlainLoginModule",
            "org.apache.kafka.common.security.scram.ScramLoginModule");
    private static final String USER_PREFIX = "user_";

    /** @throws ConfigException if the mechanism cannot be used as the properties say; the message quotes no password */
    static SaslMechanism of(String name, ListenerProperties properties) {
        if (!SUPPORTED.contains(name)) {
            throw new ConfigException(("the listener %s would use the mechanism %s, which this broker does not have; "
                    + "set sasl.enabled.mechanisms to some of %s").formatted(properties.listener(), name, SUPPORTED));
        }
        properties.requireNoPlugin(name, "sasl.server.callback.handler.class", "");
        properties.requireNoPlugin(name, "sasl.client.callback.handler.class", "");
        properties.requireNoPlugin(name, "sasl.login.callback.handler.class", "");
        properties.requireNoPlugin(name, "sasl.login.class", "");
        var jaas = SecuritySettings.JAAS.name();
        var options = properties.text(name, jaas).map(text -> parse(properties.nameOf(name, jaas).orElseThrow(), text))
                .orElseGet(() -> fromFile(name, properties));
        if (name.equals("PLAIN") && options.keySet().stream().noneMatch(option -> option.startsWith(USER_PREFIX))) {
            throw new ConfigException(("PLAIN has no users on the listener %s; set %s=%s required user_NAME=\"PASSWORD\"; "
                    + "or write that into the section KafkaServer of the file that -Djava.security.auth.login.config names")
                    .formatted(properties.listener(), properties.ownName(name, jaas), MODULES.get(0)));
        }
        return new SaslMechanism(name, options, Math.max(0, properties.get(name, SecuritySettings.SESSION_MS)));
    }

    private static Map<String, Password> parse(String property, String text) {
        try {
            var entry = JaasContext.loadClientContext(Map.of(SecuritySettings.JAAS.name(), new Password(text)))
                    .configurationEntries().get(0);
            if (MODULES.contains(entry.getLoginModuleName())) {
                return optionsOf(entry);
            }
        } catch (IllegalArgumentException | KafkaException e) {             // its message may quote a password
            throw new ConfigException(property + " must have the form: MODULE required name=\"value\" name=\"value\"; Look for a "
                    + "missing quote or semicolon, and for a line that continues without a backslash");
        }
        throw new ConfigException(property + " names a login module that this broker does not have; it has " + MODULES);
    }

    /** A section of the file can have a module for each mechanism. If SCRAM has none, it takes the login of PLAIN's. */
    private static Map<String, Password> fromFile(String name, ListenerProperties properties) {
        var entries = properties.jaasFile().apply(properties.listener());
        var entry = Stream.of(MODULES.get(name.equals("PLAIN") ? 0 : 1), MODULES.get(0))
                .flatMap(module -> entries.stream().filter(each -> each.getLoginModuleName().equals(module))).findFirst();
        if (entry.isEmpty() && entries.stream().anyMatch(each -> !MODULES.contains(each.getLoginModuleName()))) {
            throw new ConfigException("the JAAS file names a login module that this broker does not have; it has " + MODULES);
        }
        return entry.map(SaslMechanism::optionsOf).orElse(Map.of());
    }

    private static Map<String, Password> optionsOf(AppConfigurationEntry entry) {
        var options = new TreeMap<String, Password>();
        entry.getOptions().forEach((option, value) -> options.put(option, new Password((String) value)));
        return options;
    }

    public Optional<String> passwordOf(String user) {
        return Optional.ofNullable(options.get(USER_PREFIX + user)).map(Password::value);
    }

    /** Returns how this node logs in, if the options say that. */
    Optional<NodeLogin> nodeLogin() {
        return Optional.ofNullable(options.get("username")).filter(user -> options.containsKey("password"))
                .map(user -> new NodeLogin(name, user.value(), options.get("password")));
    }
}
