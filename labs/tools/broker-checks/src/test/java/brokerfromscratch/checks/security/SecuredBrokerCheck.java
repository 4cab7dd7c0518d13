package brokerfromscratch.checks.security;

import brokerfromscratch.testkit.MiniBrokerOnly;
import brokerfromscratch.testkit.PublicProtocol;
import brokerfromscratch.testkit.RawConnection;
import brokerfromscratch.testkit.TemporaryFolders.IfPossible;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.requests.ApiVersionsResponse;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

@PublicProtocol
@DisplayName("A broker with TLS, SASL and ACLs")
@Tag("long")
public class SecuredBrokerCheck {
    /** The requests that only the checks of this package ask. */
    public static final List<ApiKeys> APIS = List.of(ApiKeys.SASL_HANDSHAKE, ApiKeys.SASL_AUTHENTICATE,
            ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS, ApiKeys.ALTER_USER_SCRAM_CREDENTIALS, ApiKeys.DESCRIBE_CLIENT_QUOTAS,
            ApiKeys.ALTER_CLIENT_QUOTAS);

    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final String OWN_WORDS = "it reads the broker's log";

    @AutoClose
    private static SecuredBroker broker;
    @AutoClose
    private static Admin admin;

    @BeforeAll
    static void start(@TempDir(deletionStrategy = IfPossible.class) Path folder) throws Exception {
        broker = new SecuredBroker(folder);
        admin = Admin.create(broker.as("admin"));
        for (var mechanism : org.apache.kafka.clients.admin.ScramMechanism.values()) {
            if (mechanism.type() > 0) {
                admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion("alice",
                        new ScramCredentialInfo(mechanism, 4096), SecuredBroker.passwordOf("alice")))).all().get();
            }
        }
        for (var type : List.of(ResourceType.TOPIC, ResourceType.GROUP, ResourceType.TRANSACTIONAL_ID)) {
            admin.createAcls(List.of(forAlice(type, "alice-", AclOperation.ALL, AclPermissionType.ALLOW))).all().get();
        }
        await().atMost(PATIENCE).until(() -> admin.describeAcls(AclBindingFilter.ANY).values().get().size() == 3);
    }

    // ---- logins ----

    @ParameterizedTest(name = "{0} {1}")
    @CsvSource({"SASL_PLAINTEXT, SCRAM-SHA-256", "SASL_SSL, PLAIN", "SASL_SSL, SCRAM-SHA-256", "SSL, TLSv1.3", "SSL, TLSv1.2"})
    @DisplayName("carries small and large records for a user who has a password or a certificate")
    void records(String listener, String how) throws Exception {
        var settings = listener.equals("SSL") ? with(broker.showing("alice"), "ssl.enabled.protocols", how)
                : broker.login(listener, how, "alice", "alice-password");
        var topic = createTopic("alice-" + listener + how.replace('.', '-'));
        var random = new Random(1);
        var values = IntStream.of(0, 1, 16_300, 16_384, 70_000, 900_000, 5).mapToObj(byte[]::new).toList();
        values.forEach(random::nextBytes);

        try (var producer = producer(settings)) {
            values.forEach(value -> producer.send(new ProducerRecord<>(topic, value)));
        }

        assertThat(read(settings, topic, values.size())).containsExactlyElementsOf(values);
    }

    @Test
    @DisplayName("lets a client log in again on its connection when its session ends")
    void logsInAgain() throws Exception {
        try (var client = Admin.create(broker.login("SASL_SSL", "SCRAM-SHA-512", "alice", "alice-password"))) {
            await().atMost(PATIENCE).until(() -> client.describeCluster().clusterId().get() != null
                    && metric(client.metrics(), "successful-reauthentication-total") > 0);

            assertThat(metric(client.metrics(), "failed-reauthentication-total")).isZero();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"PLAIN", "SCRAM-SHA-256"})
    @DisplayName("gives the same error for a wrong password and for an unknown user")
    void wrongPassword(String mechanism) {
        var wrong = failureOf(broker.login("SASL_PLAINTEXT", mechanism, "alice", "guessed-password"));
        var unknown = failureOf(broker.login("SASL_PLAINTEXT", mechanism, "swapped-password", "alice"));

        assertThat(wrong).isInstanceOf(SaslAuthenticationException.class).hasMessage(unknown.getMessage());
    }

    @Test
    @DisplayName("lists the users of SCRAM, and refuses one that was deleted")
    void deletedUser() throws Exception {
        var mechanism = org.apache.kafka.clients.admin.ScramMechanism.SCRAM_SHA_256;
        var info = new ScramCredentialInfo(mechanism, 4100);
        admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion("bob", info, "bob-password"))).all().get();
        await().atMost(PATIENCE).until(() -> admin.describeUserScramCredentials().users().get().contains("bob"));
        assertThat(admin.describeUserScramCredentials().description("bob").get().credentialInfos()).containsExactly(info);

        admin.alterUserScramCredentials(List.of(new UserScramCredentialDeletion("bob", mechanism))).all().get();

        await().atMost(PATIENCE).until(() -> !admin.describeUserScramCredentials().users().get().contains("bob"));
        assertThat(failureOf(broker.login("SASL_PLAINTEXT", "SCRAM-SHA-256", "bob", "bob-password")))
                .isInstanceOf(SaslAuthenticationException.class);
    }

    // ---- ACLs and quotas ----

    @Test
    @DisplayName("runs a transaction for a user whose ACLs have only a prefix")
    void transaction() throws Exception {
        var topic = createTopic("alice-transactions");
        try (var producer = producer(with(broker.as("alice"), "transactional.id", "alice-1"))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(topic, new byte[] {7}));
            producer.commitTransaction();
        }

        assertThat(read(with(broker.as("alice"), "isolation.level", "read_committed"), topic, 1)).containsExactly(new byte[] {7});
    }

    @Test
    @DisplayName("applies a new denial to a connection that is open, until the ACL is deleted")
    void denial() throws Exception {
        var record = new ProducerRecord<byte[], byte[]>(createTopic("alice-denied"), new byte[1]);
        var denial = forAlice(ResourceType.TOPIC, "alice-den", AclOperation.WRITE, AclPermissionType.DENY);
        try (var producer = producer(with(broker.as("alice"), "enable.idempotence", false))) {
            producer.send(record).get();
            admin.createAcls(List.of(denial)).all().get();
            await().atMost(PATIENCE).untilAsserted(() -> assertThatThrownBy(() -> producer.send(record).get())
                    .hasCauseInstanceOf(TopicAuthorizationException.class));

            assertThat(admin.deleteAcls(List.of(denial.toFilter())).all().get()).containsExactly(denial);
            await().atMost(PATIENCE).ignoreExceptions().until(() -> producer.send(record).get().hasOffset());
        }
    }

    @Test
    @DisplayName("refuses each of our requests, in each version, for a user without rights")
    void everyRequest() throws Exception {
        var requests = new AnyRequest(createTopic("secret"), admin.describeTopics(List.of("secret")).allTopicNames().get()
                .get("secret").topicId());
        var flaws = new ArrayList<String>();
        var ours = new SimulatedNodes(1, Map.of()).arrange(ApiKeys.API_VERSIONS, (short) 0, new ApiVersionsRequestData());
        try (var anonymous = RawConnection.to(broker.port("PLAINTEXT"))) {
            for (var line : ((ApiVersionsResponse) ours).data().apiKeys()) {
                var api = ApiKeys.forId(line.apiKey());
                for (short version : AnyRequest.OPEN.contains(api) ? List.<Short>of() : AnyRequest.versions(line)) {
                    requests.flawOf(anonymous.ask(api, version, requests.of(api, version)), version).ifPresent(flaws::add);
                }
            }
        }
        assertThat(flaws).isEmpty();
    }

    @Test
    @DisplayName("tells a producer and a consumer to wait when they exceed their quota")
    void quotas() throws Exception {
        var topic = createTopic("alice-limited");
        var entity = new ClientQuotaEntity(Map.of("user", "alice", "client-id", "limited"));
        admin.alterClientQuotas(List.of(new ClientQuotaAlteration(entity, List.of(
                new ClientQuotaAlteration.Op("producer_byte_rate", 1e4),
                new ClientQuotaAlteration.Op("consumer_byte_rate", 1e4))))).all().get();
        await().atMost(PATIENCE).until(() -> admin.describeClientQuotas(ClientQuotaFilter.all()).entities().get()
                .equals(Map.of(entity, Map.of("producer_byte_rate", 1e4, "consumer_byte_rate", 1e4))));
        var settings = with(broker.as("alice"), "client.id", "limited");

        try (var producer = producer(settings); var consumer = consumer(settings, topic)) {
            await().atMost(PATIENCE).pollInterval(Duration.ofMillis(1)).until(() -> {
                producer.send(new ProducerRecord<>(topic, new byte[20_000])).get();
                return metric(producer.metrics(), "produce-throttle-time-max") > 0;
            });
            await().atMost(PATIENCE).pollInSameThread().until(() -> {
                producer.send(new ProducerRecord<>(topic, new byte[5_000]));
                consumer.poll(Duration.ofMillis(100));
                return metric(consumer.metrics(), "fetch-throttle-time-max") > 0;
            });
        }
    }

    // ---- mistakes ----

    @Test
    @MiniBrokerOnly(OWN_WORDS)
    @DisplayName("names the cause of each failed handshake and login in its log, and the client gets a useful error")
    void mistakes() throws Exception {
        assertExplained(broker.login("SASL_SSL", "PLAIN", "alice", "guessed-password"), "Invalid username or password",
                "wrong password for the user alice (PLAIN)");
        assertExplained(broker.client("EXPIRED"), "NotAfter", "reject our certificate, which expired on");
        assertExplained(with(broker.showing("alice"), "bootstrap.servers", "localhost:" + broker.port("SSL")),
                "No name matching localhost", "valid only for the host names [127.0.0.1]");
        assertExplained(broker.showing("expired"), "certificate", "the peer's certificate is not accepted");
        assertExplained(broker.client("SSL"), "certificate", "the client has no certificate");
        assertExplained(with(broker.as("alice"), "bootstrap.servers", broker.address("PLAINTEXT")), "enabled mechanisms are []",
                "this listener has no SASL");
        assertExplained(broker.client("SSL", "bootstrap.servers", broker.address("PLAINTEXT")), "plaintext connection?",
                "the peer uses TLS, but this listener does not");
        assertThat(broker.log()).contains("clients will reject the certificate CN=expired");
    }

    @ParameterizedTest(name = "{0} at {1}")
    @CsvSource(delimiter = '|', textBlock = """
            PLAINTEXT | SASL_SSL       | the peer sends plain text where TLS is expected
            PLAINTEXT | SASL_PLAINTEXT | the client has not logged in; it needs security.protocol=SASL_PLAINTEXT
            """)
    @MiniBrokerOnly(OWN_WORDS)
    @DisplayName("logs which security.protocol a client needs")
    void wrongProtocol(String protocol, String listener, String line) {
        var client = Admin.create(broker.client(protocol, "bootstrap.servers", broker.address(listener)));
        try {
            await().atMost(PATIENCE).untilAsserted(() -> assertThat(broker.log()).contains(line));
        } finally {
            client.close(Duration.ZERO);
        }
    }

    @Test
    @DisplayName("gives a member with group.protocol=consumer its partitions only if it may read the group")
    void nextGenerationGroups() throws Exception {
        var topic = createTopic("alice-next-generation");
        try (var refused = consumer(with(broker.as("nobody"), "group.protocol", "consumer"), topic);
                var member = consumer(with(broker.as("alice"), "group.protocol", "consumer"), topic)) {
            await().atMost(PATIENCE).pollInSameThread().untilAsserted(() ->
                    assertThatThrownBy(() -> refused.poll(Duration.ofMillis(100)))
                            .isInstanceOf(GroupAuthorizationException.class));
            await().atMost(PATIENCE).pollInSameThread().until(() -> {
                member.poll(Duration.ofMillis(100));
                return !member.assignment().isEmpty();
            });
        }
    }

    @Test
    @MiniBrokerOnly(OWN_WORDS)
    @DisplayName("logs which ACL is missing, and shows no password or key in its log or in its settings")
    void noSecrets() throws Exception {
        failureOf(broker.login("SASL_PLAINTEXT", "PLAIN", "swapped-password", "alice"));
        try (var nobody = Admin.create(broker.as("nobody"))) {
            assertThatThrownBy(() -> nobody.deleteConsumerGroups(List.of("alice-group")).all().get())
                    .hasCauseInstanceOf(GroupAuthorizationException.class);
            assertThatThrownBy(() -> nobody.electLeaders(ElectionType.UNCLEAN, null).all().get())
                    .hasCauseInstanceOf(ClusterAuthorizationException.class);
        }
        var resource = new ConfigResource(ConfigResource.Type.BROKER, "1");
        var settings = admin.describeConfigs(List.of(resource)).all().get().get(resource);

        assertThat(settings.get("ssl.truststore.password").isSensitive()).isTrue();
        assertThat(broker.log() + settings.entries().stream().map(ConfigEntry::value).toList())
                .contains("User:nobody is not allowed ALTER on CLUSTER kafka-cluster (in a ElectLeaders request)")
                .contains("User:nobody is not allowed DESCRIBE on GROUP alice-group").doesNotContain("-password", "BEGIN");
    }

    @Test
    @MiniBrokerOnly("Kafka keeps such connections until they are idle")
    @DisplayName("serves old and new clients while 1,000 connections do not finish their handshake, and closes stalled ones")
    void unfinishedHandshakes() throws Exception {
        var stalled = new ArrayList<RawConnection>();
        try {
            while (stalled.size() < 1_000) {
                stalled.add(RawConnection.to(broker.port("SASL_SSL")));
                stalled.get(stalled.size() - 1).sendBytes(Arrays.copyOf(new byte[] {22, 3, 3, 64, 0}, 16_000));    // of 16,389
            }
            try (var client = Admin.create(broker.login("SASL_SSL", "PLAIN", "alice", "alice-password"))) {
                assertThat(client.describeCluster().nodes().get()).hasSize(1);
            }
            assertThat(admin.describeCluster().nodes().get()).hasSize(1);
            assertThat(stalled.get(300).isClosedByBroker()).isTrue();      // the older half stays until the timeout
        } finally {
            stalled.forEach(connection -> Utils.closeQuietly(connection, "stalled"));
        }
    }

    // ---- scenario ----

    private static AclBinding forAlice(ResourceType type, String prefix, AclOperation operation, AclPermissionType permission) {
        return new AclBinding(new ResourcePattern(type, prefix, PatternType.PREFIXED),
                new AccessControlEntry("User:alice", "127.0.0.0/8", operation, permission));
    }

    private static String createTopic(String name) throws Exception {
        admin.createTopics(List.of(new NewTopic(name, 1, (short) 1))).all().get();
        await().atMost(PATIENCE).until(() -> admin.listTopics().names().get().contains(name));
        return name;
    }

    private static Map<String, Object> with(Map<String, Object> settings, String name, Object value) {
        settings.put(name, value);
        return settings;
    }

    private static KafkaProducer<byte[], byte[]> producer(Map<String, Object> settings) {
        return new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
    }

    private static KafkaConsumer<byte[], byte[]> consumer(Map<String, Object> settings, String topic) {
        settings.putAll(Map.of("group.id", topic, "auto.offset.reset", "earliest", "fetch.max.wait.ms", 20));
        var consumer = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        consumer.subscribe(List.of(topic));
        return consumer;
    }

    private static List<byte[]> read(Map<String, Object> settings, String topic, int count) {
        var values = new ArrayList<byte[]>();
        try (var consumer = consumer(settings, topic)) {
            await().atMost(PATIENCE).pollInterval(Duration.ofMillis(1)).pollInSameThread().until(() -> {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
                return values.size() >= count;
            });
        }
        return values;
    }

    private static double metric(Map<MetricName, ? extends Metric> metrics, String name) {
        return metrics.values().stream().filter(metric -> metric.metricName().name().equals(name))
                .mapToDouble(metric -> (double) metric.metricValue()).findFirst().orElseThrow();
    }

    private static Throwable failureOf(Map<String, Object> settings) {
        try (var client = Admin.create(settings)) {
            return assertThatThrownBy(() -> client.describeCluster().nodes().get()).actual().getCause();
        }
    }

    private static void assertExplained(Map<String, Object> settings, String inClient, String inLog) {
        assertThat(failureOf(settings)).isInstanceOf(AuthenticationException.class).hasStackTraceContaining(inClient);
        await().atMost(PATIENCE).untilAsserted(() -> assertThat(broker.log()).contains(inLog));
    }
}
