package minibroker.security;

import java.util.List;
import java.util.stream.Stream;
import minibroker.runtime.Setting;
import org.apache.kafka.common.config.ConfigDef.CaseInsensitiveValidString;
import org.apache.kafka.common.config.ConfigDef.Range;
import org.apache.kafka.common.config.ConfigDef.Type;
import org.apache.kafka.common.config.types.Password;

/** Kafka's settings for TLS, SASL, ACLs and quotas. Those of type {@code PASSWORD} are never shown. */
public final class SecuritySettings {
    public static final Setting<String> AUTHORIZER = text("authorizer.class.name", "",
            "org.apache.kafka.metadata.authorizer.StandardAuthorizer turns ACLs on. Without it, every user may do everything.");
    public static final Setting<String> SUPER_USERS = text("super.users", "",
            "The users to whom no ACL applies, such as User:admin;User:broker. The nodes must be among them, because they "
                    + "connect to each other before they know the ACLs.").hidden();
    public static final Setting<Boolean> ALLOW_IF_NO_ACL = Setting.<Boolean>of("allow.everyone.if.no.acl.found", Type.BOOLEAN,
            false, null, "Whether everybody may use a resource that has no ACL.").hidden();

    public static final Setting<String> INTER_BROKER_PROTOCOL = text("security.inter.broker.protocol", "PLAINTEXT",
            "The name of the listener between brokers, if inter.broker.listener.name is not set.");
    public static final Setting<String> INTER_BROKER_MECHANISM = text("sasl.mechanism.inter.broker.protocol", "GSSAPI",
            "The SASL mechanism that this broker uses to log in at the listener between brokers.");
    public static final Setting<String> CONTROLLER_MECHANISM = text("sasl.mechanism.controller.protocol", "GSSAPI",
            "The SASL mechanism that this node uses to log in at the controller listener.");

    public static final Setting<Integer> QUOTA_WINDOWS = Setting.of("quota.window.num", Type.INT, 11, Range.atLeast(1),
            "After a pause, a client may use the quota of this many windows, minus one, in a single burst.");
    public static final Setting<Integer> QUOTA_WINDOW_SECONDS = Setting.of("quota.window.size.seconds", Type.INT, 1,
            Range.atLeast(1), "The length of one window of quota.window.num.");

    static final Setting<List<String>> MECHANISMS = Setting.of("sasl.enabled.mechanisms", Type.LIST, List.of("GSSAPI"), null,
            "How clients can log in: PLAIN, SCRAM-SHA-256 or SCRAM-SHA-512. A listener with SASL must set this, because GSSAPI "
                    + "is not supported. PLAIN sends the password itself, so use it with TLS.");
    static final Setting<Password> JAAS = secret("sasl.jaas.config",
            "The users of PLAIN (user_NAME for each), and the login of this node (username and password).");
    static final Setting<Long> SESSION_MS = Setting.of("connections.max.reauth.ms", Type.LONG, 0L, null,
            "How long a login is valid before the client must log in again. With 0, it lasts as long as its connection, so a "
                    + "deleted user keeps the connections that are open.");
    static final Setting<Integer> FAILURE_DELAY_MS = Setting.of("connection.failed.authentication.delay.ms", Type.INT, 100,
            Range.atLeast(0), "How long the response to a failed login waits.");

    static final Setting<String> CLIENT_AUTH = Setting.of("ssl.client.auth", Type.STRING, "none",
            CaseInsensitiveValidString.in("required", "requested", "none"),
            "Whether clients must show a certificate: required, requested or none. For SASL_SSL, it applies only with the "
                    + "prefix of the listener.");
    static final Setting<String> MAPPING_RULES = text("ssl.principal.mapping.rules", "DEFAULT",
            "How the subject of a certificate becomes a user name on an SSL listener. By default, the name is the subject, as in "
                    + "User:CN=alice.");

    /** What layer 00 passes on to kafka-clients. */
    static final List<Setting<?>> OF_TLS = List.of(CLIENT_AUTH,
            text("ssl.keystore.type", "JKS", "The format of the key store: JKS, PKCS12 or PEM."),
            text("ssl.keystore.location", null, "The file with the private key and the certificate of this broker."),
            secret("ssl.keystore.password", "The password of the key store; not for PEM."),
            secret("ssl.key.password", "The password of the private key, if it has one of its own."),
            secret("ssl.keystore.key", "The private key as PEM text, in place of a file."),
            secret("ssl.keystore.certificate.chain", "The certificate of this broker as PEM text, in place of a file."),
            text("ssl.truststore.type", "JKS", "The format of the trust store: JKS, PKCS12 or PEM."),
            text("ssl.truststore.location", null, "The file with the authorities whose certificates are accepted."),
            secret("ssl.truststore.password", "The password of the trust store; not for PEM."),
            secret("ssl.truststore.certificates", "The trusted authorities as PEM text, in place of a file."),
            text("ssl.endpoint.identification.algorithm", "https", "If empty, the host names of other nodes are not checked."),
            text("ssl.protocol", "TLSv1.3", "The newest version of TLS."),
            text("ssl.enabled.protocols", "TLSv1.2,TLSv1.3", "The versions of TLS that are accepted."),
            text("ssl.cipher.suites", null, "The cipher suites that are accepted; by default, those of the JDK."),
            text("ssl.provider", null, "The JDK's security provider for TLS."),
            text("ssl.keymanager.algorithm", "SunX509", "How the JDK chooses the key."),
            text("ssl.trustmanager.algorithm", "PKIX", "How the JDK checks certificates."),
            text("ssl.secure.random.implementation", null, "The JDK's generator of random numbers for TLS."));

    public static final List<Setting<?>> ALL = Stream.concat(OF_TLS.stream(), Stream.of(AUTHORIZER, SUPER_USERS, ALLOW_IF_NO_ACL,
            INTER_BROKER_PROTOCOL, INTER_BROKER_MECHANISM, CONTROLLER_MECHANISM, QUOTA_WINDOWS, QUOTA_WINDOW_SECONDS, MECHANISMS,
            JAAS, SESSION_MS, FAILURE_DELAY_MS, MAPPING_RULES)).toList();

    private SecuritySettings() {}

    private static Setting<String> text(String name, String defaultValue, String documentation) {
        return Setting.of(name, Type.STRING, defaultValue, null, documentation);
    }

    private static Setting<Password> secret(String name, String documentation) {
        return Setting.of(name, Type.PASSWORD, null, null, documentation);
    }
}
