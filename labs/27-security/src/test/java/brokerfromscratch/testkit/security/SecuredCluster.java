package brokerfromscratch.testkit.security;

import brokerfromscratch.brokers.BrokerCluster;
import brokerfromscratch.brokers.Certificates;
import brokerfromscratch.brokers.Security;
import brokerfromscratch.testkit.Clients;
import brokerfromscratch.testkit.ClusterKind;
import brokerfromscratch.testkit.Patience;
import brokerfromscratch.testkit.TemporaryFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.ResourcePattern;

/**
 * One broker with logins and ACLs. Its users are admin, who is a super user, and ships, monitor and billing. The password of
 * each is NAME-secret.
 */
public final class SecuredCluster implements AutoCloseable {
    private static final String LOOPBACK = "127.0.0.1";

    private final List<Clients> opened = new ArrayList<>();
    private final Security security;
    private final Map<String, String> trust;
    private final BrokerCluster cluster;

    /** @param tls the settings of the broker's key; empty for a broker without TLS */
    private SecuredCluster(ClusterKind kind, Map<String, String> tls, Map<String, String> trust) {
        var passwords = Stream.of("admin", "ships", "monitor", "billing")
            .collect(Collectors.toMap(user -> user, user -> user + "-secret"));
        this.trust = trust;
        this.security = new Security(tls.isEmpty() ? "SASL_PLAINTEXT" : "SASL_SSL").with(tls).with(trust)
            .withPasswords("admin", passwords).withAcls("admin");
        this.cluster = kind.plan().withQuorum().secured(security)
            .with(Map.of("group.initial.rebalance.delay.ms", "0", "offsets.topic.num.partitions", "1")).start();
    }

    /** Starts a broker without TLS. That saves the seconds for its keys, and does no harm while nothing leaves this computer. */
    public static SecuredCluster withoutTls(ClusterKind kind) throws IOException {
        return new SecuredCluster(kind, Map.of(), Map.of());
    }

    /** Starts a broker in this JVM, with a new authority and a certificate for 127.0.0.1. */
    public static SecuredCluster withTls() throws IOException {
        var folder = Files.createTempDirectory("keys");
        try {
            var certificates = Certificates.in(folder);
            var key = Files.readString(certificates.issue("broker", "ip:" + LOOPBACK));
            return new SecuredCluster(ClusterKind.IN_JVM,
                Map.of("ssl.keystore.type", "PEM", "ssl.keystore.key", key, "ssl.keystore.certificate.chain", key),
                Map.of("ssl.truststore.type", "PEM", "ssl.truststore.certificates", Files.readString(certificates.authority())));
        } finally {
            TemporaryFolders.delete(folder);
        }
    }

    /** Returns stock clients that log in as this user. They are closed with the cluster. */
    public Clients as(String user) {
        return clients(LOOPBACK, user, user + "-secret");
    }

    /** Connects to the broker by this name, logs in, and returns the topics that it lists, or else the cause of the failure. */
    public String connect(String host, String user, String password) throws Exception {
        try (var clients = clients(host, user, password)) {
            return outcome(() -> "topics: " + new TreeSet<>(clients.admin().listTopics().names().get()));
        }
    }

    /** Adds ACLs in the form of {@link AclWords}, and waits until the broker has them. */
    public void add(String... lines) throws Exception {
        var admin = as("admin").admin();
        var bindings = AclWords.acls(lines).stream().map(acl -> new AclBinding(
            new ResourcePattern(acl.resourceType(), acl.name(), acl.patternType()),
            new AccessControlEntry(acl.user(), acl.host(), acl.operation(), acl.permission()))).toList();
        admin.createAcls(bindings).all().get();
        Patience.await("the broker lists the new ACLs").pollInterval(Duration.ofMillis(20)).pollInSameThread()
            .until(() -> admin.describeAcls(AclBindingFilter.ANY).values().get().containsAll(bindings));
    }

    /** Sets how many bytes a second this user may write. */
    public void limit(String user, double bytesPerSecond) throws Exception {
        as("admin").admin().alterClientQuotas(List.of(new ClientQuotaAlteration(new ClientQuotaEntity(Map.of("user", user)),
            List.of(new ClientQuotaAlteration.Op("producer_byte_rate", bytesPerSecond))))).all().get();
    }

    /** Returns the result of a client's call as text, or the first cause of its failure. */
    public static String outcome(Callable<?> call) throws Exception {
        try {
            return String.valueOf(call.call());
        } catch (KafkaException | ExecutionException e) {
            Throwable cause = e;
            while (cause.getCause() != null) {
                cause = cause.getCause();
            }
            return cause.getClass().getSimpleName() + ": " + cause.getMessage();
        }
    }

    private Clients clients(String host, String user, String password) {
        var clients = Clients.of(host + ":" + cluster.node(1).port()).with(trust).with(security.login(user, password));
        opened.add(clients);
        return clients;
    }

    @Override
    public String toString() {
        return "a broker with " + security.protocol();
    }

    @Override
    public void close() {
        opened.forEach(Clients::close);
        cluster.close();
    }
}
