package brokerfromscratch.checks.security;

import brokerfromscratch.brokers.Broker;
import brokerfromscratch.brokers.BrokerJar;
import brokerfromscratch.brokers.Certificates;
import brokerfromscratch.brokers.machine.Ports;
import brokerfromscratch.testkit.ApacheCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * One broker in a process of its own, with a listener of each kind. With {@code -Dcluster=APACHE} it is Apache Kafka, with the
 * same settings. Its certificate is for 127.0.0.1, and not for localhost.
 */
final class SecuredBroker implements AutoCloseable {
    static final String AUTHORIZER = "org.apache.kafka.metadata.authorizer.StandardAuthorizer";
    static final String PLAIN_USERS = """
            org.apache.kafka.common.security.plain.PlainLoginModule required username="admin" password="admin-password" \
            user_admin="admin-password" user_alice="alice-password" user_nobody="nobody-password";""";
    static final String STORE_PASSWORD = "store-password";
    private static final String SCRAM_MODULE = "org.apache.kafka.common.security.scram.ScramLoginModule required";
    private static final List<String> LISTENERS =
            List.of("SASL_PLAINTEXT", "SASL_SSL", "SSL", "EXPIRED", "PLAINTEXT", "CONTROLLER");

    final Certificates certificates;
    private final Path folder;
    private final List<Integer> ports = Ports.take(LISTENERS.size());
    private final Broker ours;
    private final ApacheCluster apache;

    SecuredBroker(Path folder) throws IOException {
        this.folder = folder;
        this.certificates = Certificates.in(folder.resolve("keys"));
        var isApache = "APACHE".equals(System.getProperty("cluster"));
        this.apache = isApache ? ApacheCluster.start(settings()) : null;
        this.ours = isApache ? null : new Broker(folder,
                BrokerJar.of(Path.of(System.getProperty("mini-broker.jar")).toAbsolutePath()), settings());
        if (ours != null) {
            ours.start();
        }
    }

    static String passwordOf(String user) {
        return user + "-password";
    }

    private Map<String, String> settings() throws IOException {
        var all = new TreeMap<>(Map.of("authorizer.class.name", AUTHORIZER, "super.users", "User:admin",
                "listeners", LISTENERS.stream().map(name -> name + "://" + address(name)).collect(Collectors.joining(",")),
                "listener.security.protocol.map", "SASL_PLAINTEXT:SASL_PLAINTEXT,SASL_SSL:SASL_SSL,SSL:SSL,EXPIRED:SSL,"
                        + "PLAINTEXT:PLAINTEXT,CONTROLLER:SASL_PLAINTEXT",
                "controller.listener.names", "CONTROLLER", "controller.quorum.voters", "1@" + address("CONTROLLER"),
                "security.inter.broker.protocol", "SASL_PLAINTEXT", "group.initial.rebalance.delay.ms", "0",
                "offsets.topic.num.partitions", "1", "transaction.state.log.num.partitions", "1"));
        all.putAll(Map.of("sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512",
                "listener.name.controller.sasl.enabled.mechanisms", "PLAIN",
                "sasl.mechanism.inter.broker.protocol", "PLAIN", "sasl.mechanism.controller.protocol", "PLAIN",
                "listener.name.sasl_ssl.scram-sha-512.connections.max.reauth.ms", "2000"));
        for (var listener : List.of("sasl_plaintext", "sasl_ssl", "controller")) {
            all.put("listener.name." + listener + ".plain.sasl.jaas.config", PLAIN_USERS);
            all.put("listener.name." + listener + ".scram-sha-256.sasl.jaas.config", SCRAM_MODULE + ";");
            all.put("listener.name." + listener + ".scram-sha-512.sasl.jaas.config", SCRAM_MODULE + ";");
        }
        addKeys(all);
        return all;
    }

    /** Each listener has its key in another format. */
    private void addKeys(Map<String, String> all) throws IOException {
        certificates.issue("broker", "ip:127.0.0.1");
        var expired = Files.readString(certificates.issueExpired("expired", "ip:127.0.0.1"));
        all.putAll(Map.of("listener.name.sasl_ssl.ssl.keystore.type", "PKCS12",
                "listener.name.sasl_ssl.ssl.keystore.location",
                certificates.export("broker", "PKCS12", STORE_PASSWORD).toString(),
                "listener.name.sasl_ssl.ssl.keystore.password", STORE_PASSWORD,
                "listener.name.ssl.ssl.keystore.location", certificates.export("broker", "JKS", STORE_PASSWORD).toString(),
                "listener.name.ssl.ssl.keystore.password", STORE_PASSWORD,
                "listener.name.expired.ssl.keystore.type", "PEM", "listener.name.expired.ssl.keystore.key", expired,
                "listener.name.expired.ssl.keystore.certificate.chain", expired));
        all.putAll(Map.of("ssl.truststore.location", certificates.export(null, "JKS", STORE_PASSWORD).toString(),
                "ssl.truststore.password", STORE_PASSWORD, "listener.name.ssl.ssl.client.auth", "required",
                "ssl.principal.mapping.rules", "RULE:^CN=(.*)$/$1/"));
    }

    int port(String listener) {
        return ports.get(LISTENERS.indexOf(listener));
    }

    String address(String listener) {
        return "127.0.0.1:" + port(listener);
    }

    /** Returns the settings of a client, followed by {@code more} names and values. */
    Map<String, Object> client(String listener, Object... more) {
        var settings = new HashMap<String, Object>(Map.of("bootstrap.servers", address(listener),
                "security.protocol", listener.equals("EXPIRED") ? "SSL" : listener, "enable.metrics.push", false,
                "ssl.truststore.type", "PEM", "ssl.truststore.location", certificates.authority().toString()));
        for (int i = 0; i < more.length; i += 2) {
            settings.put((String) more[i], more[i + 1]);
        }
        return settings;
    }

    Map<String, Object> login(String listener, String mechanism, String user, String password) {
        var module = mechanism.equals("PLAIN") ? PLAIN_USERS.substring(0, PLAIN_USERS.indexOf(" username")) : SCRAM_MODULE;
        return client(listener, "sasl.mechanism", mechanism,
                "sasl.jaas.config", "%s username=\"%s\" password=\"%s\";".formatted(module, user, password));
    }

    /** Returns the settings of a user of PLAIN, without TLS. */
    Map<String, Object> as(String user) {
        return login("SASL_PLAINTEXT", "PLAIN", user, passwordOf(user));
    }

    /** Returns the settings of a client that shows the certificate with this name. */
    Map<String, Object> showing(String name) throws IOException {
        var file = folder.resolve("keys").resolve(name + ".pem");
        return client("SSL", "ssl.keystore.type", "PEM",
                "ssl.keystore.location", (Files.exists(file) ? file : certificates.issue(name)).toString());
    }

    /** Returns the log of our broker. */
    String log() throws IOException {
        return Files.readString(ours.log());
    }

    @Override
    public void close() throws InterruptedException {
        if (apache != null) {
            apache.close();
        } else {
            ours.kill();
        }
    }
}
