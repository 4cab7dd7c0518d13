package brokerfromscratch.checks.clients;

import brokerfromscratch.brokers.Certificates;
import brokerfromscratch.brokers.machine.Ports;
import brokerfromscratch.testkit.ApacheCluster;
import brokerfromscratch.testkit.Cluster;
import brokerfromscratch.testkit.ProcessCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.utils.Utils;

/**
 * The broker for the scenarios of security, which all clients share. It is one that we start, or the one that {@code against} and
 * {@code command.config} name. For as long as this object is open, it has a user {@link #user} of SCRAM, who may use the topics
 * and groups whose names begin with that name.
 */
final class SecuredTarget implements AutoCloseable {
    private static final List<ScramMechanism> SCRAM = List.of(ScramMechanism.SCRAM_SHA_256, ScramMechanism.SCRAM_SHA_512);
    private static final String KAFKA = "org.apache.kafka.common.security.";
    private static final String JAAS = "sasl.jaas.config";
    private static final String AUTHORITY = "ssl.truststore.location";
    private static final String CERTIFIED = "client";

    /** How a program connects: the address, and its environment variables. */
    record Login(String bootstrapServers, Map<String, String> variables) {}

    final String user = "clients-" + Long.toString(System.currentTimeMillis(), Character.MAX_RADIX);
    private final String password = UUID.randomUUID().toString();
    private final Map<String, String> superUser = new HashMap<>();        // the settings of its client
    private Cluster cluster;                                              // null unless we have started it, like the next one
    private Login withCertificate;
    private Admin admin;                                                  // null for a running broker without security

    private SecuredTarget() {}

    /** @param keys a folder for the certificates of a broker that we start */
    static SecuredTarget open(Path keys) throws IOException, InterruptedException {
        var target = new SecuredTarget();
        try {
            if (System.getProperty("against") == null) {
                target.start(keys);
            } else if (System.getProperty("command.config") != null) {
                target.read(Path.of(System.getProperty("command.config")));
            }
            target.addUser();
            return target;
        } catch (ExecutionException | KafkaException e) {
            target.close();
            throw new IOException("cannot add a user and its ACLs: " + (e.getCause() == null ? e : e.getCause()), e);
        }
    }

    private void read(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            throw new IllegalArgumentException("there is no file " + file);
        }
        superUser.putAll(Utils.propsToStringMap(Utils.loadProps(file.toString())));
        superUser.put("bootstrap.servers", System.getProperty("against"));
        if (!"PEM".equals(superUser.get("ssl.truststore.type")) || !"PLAIN".equals(superUser.get("sasl.mechanism"))
                || !superUser.keySet().containsAll(List.of(AUTHORITY, JAAS))) {
            throw new IllegalArgumentException("%s must have sasl.mechanism=PLAIN, %s, and a PEM file in %s"
                .formatted(file, JAAS, AUTHORITY));
        }
    }

    private void start(Path keys) throws IOException {
        var certificates = Certificates.in(keys);
        var ports = Ports.take(3);
        var adminPassword = UUID.randomUUID().toString();
        var login = KAFKA + "plain.PlainLoginModule required username=\"admin\" password=\"%1$s\" user_admin=\"%1$s\";";
        superUser.putAll(Map.of("ssl.truststore.type", "PEM", AUTHORITY, certificates.authority().toString()));
        var settings = new HashMap<>(superUser);
        settings.putAll(listeners(ports, login.formatted(adminPassword)));
        settings.putAll(Map.of("ssl.keystore.type", "PEM", "ssl.keystore.location", key(keys, "broker", "ip:127.0.0.1")));
        superUser.putAll(Map.of("bootstrap.servers", "127.0.0.1:" + ports.get(0), "security.protocol", "SASL_SSL",
            "sasl.mechanism", "PLAIN", JAAS, login.formatted(adminPassword)));
        withCertificate = new Login("127.0.0.1:" + ports.get(1),
            Map.of("CA_FILE", superUser.get(AUTHORITY), "KEY_FILE", key(keys, CERTIFIED)));
        cluster = System.getProperty("apache.kafka.libs") == null ? ProcessCluster.start(settings)
            : ApacheCluster.start(settings);
    }

    private static String key(Path keys, String name, String... hosts) throws IOException {
        var file = keys.resolve(name + ".pem");
        return (Files.exists(file) ? file : Certificates.in(keys).issue(name, hosts)).toString();
    }

    private static Map<String, String> listeners(List<Integer> ports, String login) {
        var settings = new HashMap<>(Map.of("listeners",
            "SASL_SSL://127.0.0.1:%d,SSL://127.0.0.1:%d,CONTROLLER://127.0.0.1:%d".formatted(ports.toArray()),
            "listener.security.protocol.map", "SASL_SSL:SASL_SSL,SSL:SSL,CONTROLLER:SASL_SSL",
            "controller.listener.names", "CONTROLLER", "controller.quorum.voters", "1@127.0.0.1:" + ports.get(2),
            "inter.broker.listener.name", "SASL_SSL", "listener.name.ssl.ssl.client.auth", "required",
            "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer", "super.users", "User:admin",
            "group.initial.rebalance.delay.ms", "0", "offsets.topic.num.partitions", "1"));
        settings.putAll(Map.of("sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512",
            "listener.name.controller.sasl.enabled.mechanisms", "PLAIN",
            "sasl.mechanism.inter.broker.protocol", "PLAIN", "sasl.mechanism.controller.protocol", "PLAIN",
            "listener.name.controller.plain." + JAAS, login, "listener.name.sasl_ssl.plain." + JAAS, login,
            "listener.name.sasl_ssl.scram-sha-256." + JAAS, KAFKA + "scram.ScramLoginModule required;",
            "listener.name.sasl_ssl.scram-sha-512." + JAAS, KAFKA + "scram.ScramLoginModule required;"));
        return settings;
    }

    private void addUser() throws ExecutionException, InterruptedException {
        if (!superUser.isEmpty()) {
            admin = Admin.create(new HashMap<>(superUser));
            for (var mechanism : SCRAM) {
                alter(new UserScramCredentialUpsertion(user, new ScramCredentialInfo(mechanism, 4096), password));
            }
            admin.createAcls(acls()).all().get();
        }
    }

    /** One request can change only one credential of a user. */
    private void alter(UserScramCredentialAlteration change) throws ExecutionException, InterruptedException {
        admin.alterUserScramCredentials(List.of(change)).all().get();
    }

    private List<AclBinding> acls() {
        return Stream.of("User:" + user, "User:CN=" + CERTIFIED).limit(withCertificate == null ? 1 : 2)
            .flatMap(principal -> Stream.of(ResourceType.TOPIC, ResourceType.GROUP)
                .map(type -> new AclBinding(new ResourcePattern(type, user, PatternType.PREFIXED),
                    new AccessControlEntry(principal, "*", AclOperation.ALL, AclPermissionType.ALLOW)))).toList();
    }

    /** Returns the client of the super user, unless the broker has no security. */
    Optional<Admin> admin() {
        return Optional.ofNullable(admin);
    }

    /** Returns the login of a client with the ACLs of {@link #user}, if we can make a certificate that the broker accepts. */
    Optional<Login> withCertificate() {
        return Optional.ofNullable(withCertificate);
    }

    Login withScram(int bits) {
        return login("SCRAM-SHA-" + bits, user, password);
    }

    /** Returns the login of the super user, with {@code mistake} after its password. */
    Login withPlain(String mistake) {
        var options = JaasContext.loadClientContext(Map.of(JAAS, new Password(superUser.get(JAAS)))).configurationEntries().get(0)
            .getOptions();
        return login("PLAIN", (String) options.get("username"), options.get("password") + mistake);
    }

    private Login login(String mechanism, String name, String secret) {
        return new Login(superUser.get("bootstrap.servers"), Map.of("SASL_MECHANISM", mechanism, "SASL_USER", name,
            "SASL_PASSWORD", secret, "CA_FILE", Path.of(superUser.get(AUTHORITY)).toAbsolutePath().toString()));
    }

    /** Leaves no user and no ACL on somebody else's broker. */
    @Override
    public void close() throws InterruptedException {
        try {
            if (admin != null && cluster == null) {
                admin.deleteAcls(acls().stream().map(AclBinding::toFilter).toList()).all().get();
                for (var mechanism : SCRAM) {
                    alter(new UserScramCredentialDeletion(user, mechanism));
                }
            }
        } catch (ExecutionException e) {
            System.err.println("lab: cannot remove the user " + user + " and its ACLs: " + e.getCause());
        } finally {
            admin().ifPresent(client -> client.close(Duration.ZERO));
            Optional.ofNullable(cluster).ifPresent(Cluster::close);
        }
    }
}
