package minibroker.security;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import minibroker.runtime.Setting;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.security.ssl.SslPrincipalMapper;

/**
 * How one listener protects its connections.
 *
 * @param tls        the settings for {@link Transport#withTls}; empty without TLS
 * @param userNames  makes the name of a user from the subject of a certificate; null unless the protocol is SSL
 * @param mechanisms by name; empty without SASL
 * @param nodeLogin  how this node logs in at the same listener of the others; empty if it does not
 */
public record ListenerSecurity(String name, SecurityProtocol protocol, Map<String, String> tls, SslPrincipalMapper userNames,
        Map<String, SaslMechanism> mechanisms, Optional<NodeLogin> nodeLogin, long failureDelayMs) {
    private static final String KAFKA = "org.apache.kafka.common.security.";

    /**
     * @param nodeMechanism the mechanism with which nodes log in at this listener; null if they do not use it
     * @throws ConfigException if the properties ask for something that this broker cannot do
     */
    public static ListenerSecurity of(SecurityProtocol protocol, ListenerProperties properties, String nodeMechanism) {
        properties.requireNoPlugin("", "principal.builder.class", KAFKA + "authenticator.DefaultKafkaPrincipalBuilder");
        var mechanisms = new LinkedHashMap<String, SaslMechanism>();
        if (protocol == SecurityProtocol.SASL_PLAINTEXT || protocol == SecurityProtocol.SASL_SSL) {
            properties.get("", SecuritySettings.MECHANISMS)
                    .forEach(each -> mechanisms.put(each, SaslMechanism.of(each, properties)));
            if (mechanisms.isEmpty()) {
                throw new ConfigException("sasl.enabled.mechanisms is empty, so nobody could log in at " + properties.listener());
            }
        }
        return new ListenerSecurity(properties.listener(), protocol, tlsOf(protocol, properties),
                protocol == SecurityProtocol.SSL ? userNamesOf(properties) : null, mechanisms,
                Optional.ofNullable(mechanisms.get(nodeMechanism)).flatMap(SaslMechanism::nodeLogin),
                properties.get("", SecuritySettings.FAILURE_DELAY_MS));
    }

    private static Map<String, String> tlsOf(SecurityProtocol protocol, ListenerProperties properties) {
        var tls = new LinkedHashMap<String, String>();
        if (protocol == SecurityProtocol.SSL || protocol == SecurityProtocol.SASL_SSL) {
            properties.requireNoPlugin("", "ssl.engine.factory.class", KAFKA + "ssl.DefaultSslEngineFactory");
            properties.requireNoPlugin("", "security.providers", "");
            SecuritySettings.OF_TLS.stream().map(Setting::name)
                    .forEach(name -> properties.text("", name).ifPresent(text -> tls.put(name, text)));
            var clientAuth = SecuritySettings.CLIENT_AUTH.name();
            var applies = protocol == SecurityProtocol.SSL || properties.all().containsKey(properties.ownName("", clientAuth));
            tls.put(clientAuth, applies ? properties.get("", SecuritySettings.CLIENT_AUTH) : "none");       // KIP-684
        }
        return tls;
    }

    private static SslPrincipalMapper userNamesOf(ListenerProperties properties) {
        var rules = properties.get("", SecuritySettings.MAPPING_RULES);
        try {
            return SslPrincipalMapper.fromRules(rules);
        } catch (IllegalArgumentException e) {
            throw new ConfigException(SecuritySettings.MAPPING_RULES.name(), rules, e.getMessage());
        }
    }

    public boolean usesTls() {
        return !tls.isEmpty();
    }

    public boolean usesSasl() {
        return !mechanisms.isEmpty();
    }

    /** Returns true if only the users in the metadata can log in here. */
    public boolean needsScramUsers() {
        return usesSasl() && !mechanisms.containsKey("PLAIN") && nodeLogin.isEmpty();
    }

    public boolean asksForCertificate() {
        return !"none".equalsIgnoreCase(tls.getOrDefault(SecuritySettings.CLIENT_AUTH.name(), "none"));
    }

    public boolean hasTrustStore() {
        return tls.containsKey("ssl.truststore.location") || tls.containsKey("ssl.truststore.certificates");
    }

    public boolean requiresCertificate() {
        return "required".equalsIgnoreCase(tls.get(SecuritySettings.CLIENT_AUTH.name()));
    }

    /** Returns true if nobody can use this listener without a password or a certificate. */
    public boolean authenticates() {
        return usesSasl() || requiresCertificate();
    }

    /**
     * Returns who this node is at the same listener of the others, such as {@code User:node}.
     *
     * @throws IOException if no mapping rule fits the subject of its certificate
     */
    public String userOfNode(Optional<String> subject) throws IOException {
        var name = userNames != null && subject.isPresent() ? userNames.getName(subject.get())
                : nodeLogin.map(NodeLogin::user).orElse(KafkaPrincipal.ANONYMOUS.getName());
        return new KafkaPrincipal(KafkaPrincipal.USER_TYPE, name).toString();
    }

    long sessionMs(String mechanism) {
        return mechanisms.get(mechanism).sessionMs();
    }

    @Override
    public String toString() {
        return name + " (" + protocol + ")";                    // the settings of TLS contain keys
    }
}
