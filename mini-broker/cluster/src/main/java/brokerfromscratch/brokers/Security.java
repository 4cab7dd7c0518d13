package brokerfromscratch.brokers;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * TLS, passwords and ACLs for all listeners of a cluster. {@link Certificates} makes the keys. Each method that begins with
 * {@code with} changes this object, and returns it.
 *
 * <pre>
 *   new Security("SASL_SSL").with(Security.key(authority, key)).withPasswords("admin", passwords).withAcls("admin")
 * </pre>
 */
public final class Security {
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required";
    private static final String SCRAM = "org.apache.kafka.common.security.scram.ScramLoginModule required";

    private final String protocol;
    private final Map<String, String> settings = new TreeMap<>();
    private String logins;                                          // null without passwords

    /** @param protocol SSL, SASL_SSL or SASL_PLAINTEXT */
    public Security(String protocol) {
        this.protocol = protocol;
    }

    /** Returns the settings with which a node or a client trusts the authority in this PEM file. */
    public static Map<String, String> trust(Path authority) {
        return new TreeMap<>(Map.of("ssl.truststore.type", "PEM", "ssl.truststore.location", authority.toString()));
    }

    /** The same for one that also shows a certificate of its own. */
    public static Map<String, String> key(Path authority, Path key) {
        var settings = trust(authority);
        settings.putAll(Map.of("ssl.keystore.type", "PEM", "ssl.keystore.location", key.toString()));
        return settings;
    }

    /** Returns the settings with which a client logs in. */
    public Map<String, String> login(String user, String password) {
        return login("PLAIN", user, password);
    }

    /** The same with PLAIN, SCRAM-SHA-256 or SCRAM-SHA-512. */
    public Map<String, String> login(String mechanism, String user, String password) {
        return Map.of("security.protocol", protocol, "sasl.mechanism", mechanism,
            "sasl.jaas.config", jaas(mechanism.equals("PLAIN") ? PLAIN : SCRAM, user, password) + ";");
    }

    /** Lets the listener for clients have these mechanisms in place of PLAIN. The users of SCRAM are in the metadata. */
    public Security withMechanisms(List<String> mechanisms) {
        var prefix = "listener.name." + protocol.toLowerCase(Locale.ROOT) + ".";
        mechanisms.stream().filter(each -> !each.equals("PLAIN"))
            .forEach(each -> settings.put(prefix + each.toLowerCase(Locale.ROOT) + ".sasl.jaas.config", SCRAM + ";"));
        return with(Map.of(prefix + "sasl.enabled.mechanisms", String.join(",", mechanisms)));
    }

    /** Adds settings of the nodes, such as those of {@link #key}, or replaces some. */
    public Security with(Map<String, String> more) {
        settings.putAll(more);
        return this;
    }

    /** Lets these users log in with PLAIN. The nodes log in at each other as {@code nodeUser}, who is one of them. */
    public Security withPasswords(String nodeUser, Map<String, String> passwords) {
        logins = new TreeMap<>(passwords).entrySet().stream()
            .map(user -> " user_%s=\"%s\"".formatted(user.getKey(), escaped(user.getValue())))
            .collect(Collectors.joining("", jaas(nodeUser, passwords.get(nodeUser)), ";"));
        return with(Map.of("sasl.enabled.mechanisms", "PLAIN", "sasl.mechanism.inter.broker.protocol", "PLAIN",
            "sasl.mechanism.controller.protocol", "PLAIN"));
    }

    /** Refuses whatever no ACL allows, except to these users. The user of the nodes must be among them. */
    public Security withAcls(String... superUsers) {
        return with(Map.of("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
            "super.users", Stream.of(superUsers).map(user -> "User:" + user).collect(Collectors.joining(";"))));
    }

    public String protocol() {
        return protocol;
    }

    /** Secures all listeners that the node has so far, and returns its settings. */
    public NodeSettings applyTo(NodeSettings node) {
        return node.secured(protocol, this::forNode);
    }

    /** Kafka wants the passwords once for each listener, whose name is in lower case here. */
    private Map<String, String> forNode(List<String> listeners) {
        var all = new TreeMap<>(settings);
        if (logins != null) {
            listeners.forEach(name -> all.put("listener.name." + name + ".plain.sasl.jaas.config", logins));
        }
        return all;
    }

    private static String jaas(String user, String password) {
        return jaas(PLAIN, user, password);
    }

    private static String jaas(String module, String user, String password) {
        return "%s username=\"%s\" password=\"%s\"".formatted(module, user, escaped(password));
    }

    private static String escaped(String password) {
        return password.replace("\\", "\\\\").replace("\"", "\\\"");
    }
}
