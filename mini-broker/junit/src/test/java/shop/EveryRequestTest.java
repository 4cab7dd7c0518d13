package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import minibroker.testing.TestCluster;
import minibroker.testing.WithCluster;
import org.apache.kafka.clients.admin.AbortTransactionSpec;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigsResult;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.MemberToRemove;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.function.ThrowingConsumer;

@DisplayName("The error of a rule reaches the application")
@WithCluster(security = "SASL_PLAINTEXT", topics = "orders")
@Tag("long")
class EveryRequestTest {
    private static final String TOPIC = "TOPIC_AUTHORIZATION_FAILED";
    private static final String GROUP = "GROUP_AUTHORIZATION_FAILED";
    private static final String CLUSTER = "CLUSTER_AUTHORIZATION_FAILED";
    private static final String TRANSACTION = "TRANSACTIONAL_ID_AUTHORIZATION_FAILED";
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final Map<TopicPartition, OffsetAndMetadata> OFFSETS = Map.of(ORDERS, new OffsetAndMetadata(0));
    /** Later releases no longer send three kinds of requests to this broker. */
    private static final boolean IS_RELEASE_3 = Stream.of(Admin.class.getMethods())
        .anyMatch(method -> method.getName().equals("alterConfigs"));
    private static final Duration LONG = Duration.ofSeconds(20);

    /** {@code use} gets the id for its client, which is also a fresh name for a group or a transaction. */
    private record Row(String kind, String error, ThrowingConsumer<String> use) {}

    private interface AdminCall {
        KafkaFuture<?> start(Admin admin) throws ReflectiveOperationException;
    }

    private final List<Row> rows = new ArrayList<>();
    TestCluster cluster;

    @TestFactory
    Stream<DynamicTest> eachRequest() {
        addRows();
        return rows.stream().map(row -> dynamicTest("from " + row.kind(), () -> {
            var id = row.kind() + rows.indexOf(row);
            var fault = cluster.next(row.kind()).from(id).failWith(row.error());

            var thrown = assertThrows(Exception.class, () -> row.use().accept(id));

            assertTrue(Stream.<Throwable>iterate(thrown, Objects::nonNull, Throwable::getCause)
                .anyMatch(Errors.valueOf(row.error()).exception().getClass()::isInstance), thrown::toString);
            assertEquals(1, fault.hits());
        }));
    }

    @Test
    @DisplayName("from ApiVersions as a closed connection, because that is all that a client does with it")
    void apiVersions() throws Exception {
        var usual = connectionsOfAnAdmin();
        var fault = cluster.next("ApiVersions").failWith("INVALID_REQUEST");

        assertEquals(usual + 1, connectionsOfAnAdmin());
        assertEquals(1, fault.hits());
    }

    private double connectionsOfAnAdmin() throws Exception {
        try (var admin = Admin.create(cluster.adminSettings())) {
            admin.listTopics().names().get();
            return admin.metrics().values().stream().filter(each -> each.metricName().name().equals("connection-creation-total"))
                .mapToDouble(each -> (double) each.metricValue()).sum();
        }
    }

    @Test
    @DisplayName("and no request of a producer, a consumer or an admin client is left out here")
    void isComplete() throws IOException {
        addRows();
        var left = new TreeSet<>(requestsOfBroker());
        rows.forEach(row -> left.remove(row.kind()));
        left.removeIf(kind -> kind.contains("Share"));                  // of a share consumer, which release 3.9 does not have
        left.remove("ListClientMetricsResources");                      // the old name of ListConfigResources
        if (!IS_RELEASE_3) {
            left.removeAll(Set.of("AddPartitionsToTxn", "AddOffsetsToTxn", "AlterConfigs"));
        }

        assertEquals(Set.of("ApiVersions"), left);
    }

    private void addRows() {
        producer("SaslHandshake", "UNSUPPORTED_SASL_MECHANISM", false, EveryRequestTest::send);
        producer("SaslAuthenticate", "SASL_AUTHENTICATION_FAILED", false, EveryRequestTest::send);
        producer("Metadata", TOPIC, false, EveryRequestTest::send);
        producer("Produce", TOPIC, false, EveryRequestTest::send);
        producer("FindCoordinator", TRANSACTION, true, producer -> { });
        producer("InitProducerId", TRANSACTION, true, producer -> { });
        producer("TxnOffsetCommit", GROUP, true, EveryRequestTest::commit);
        producer("EndTxn", TRANSACTION, true, EveryRequestTest::commit);

        member("Metadata", TOPIC, "classic");
        member("FindCoordinator", GROUP, "classic");
        member("JoinGroup", GROUP, "classic");
        member("SyncGroup", GROUP, "classic");
        member("Heartbeat", "FENCED_INSTANCE_ID", "classic");
        member("OffsetFetch", GROUP, "classic");
        member("ListOffsets", TOPIC, "classic");
        member("Fetch", TOPIC, "classic");
        member("ConsumerGroupHeartbeat", GROUP, "consumer");
        consumer("OffsetCommit", GROUP, "classic", consumer -> consumer.commitSync(OFFSETS));
        consumer("OffsetForLeaderEpoch", TOPIC, "classic", consumer -> {
            consumer.assign(List.of(ORDERS));
            consumer.seek(ORDERS, new OffsetAndMetadata(0, Optional.of(0), ""));
            consumer.poll(LONG);
        });

        if (IS_RELEASE_3) {
            producer("AddPartitionsToTxn", TRANSACTION, true, EveryRequestTest::commit);
            producer("AddOffsetsToTxn", GROUP, true, EveryRequestTest::commit);
            admin("AlterConfigs", TOPIC, EveryRequestTest::alterConfigs);
        }
        addRowsForTopics();
        addRowsForGroups();
        addRowsForCluster();
    }

    private void addRowsForTopics() {
        var config = new ConfigResource(ConfigResource.Type.TOPIC, "orders");
        var change = new AlterConfigOp(new ConfigEntry("retention.ms", "1"), AlterConfigOp.OpType.SET);
        var deletion = Map.of(ORDERS, RecordsToDelete.beforeOffset(0));
        admin("CreateTopics", TOPIC, admin -> admin.createTopics(List.of(new NewTopic("new", 1, (short) 1))).all());
        admin("CreatePartitions", TOPIC, admin -> admin.createPartitions(Map.of("orders", NewPartitions.increaseTo(2))).all());
        admin("DeleteTopics", TOPIC, admin -> admin.deleteTopics(List.of("orders")).all());
        admin("Metadata", TOPIC, admin -> admin.deleteRecords(deletion).all());
        admin("DeleteRecords", TOPIC, admin -> admin.deleteRecords(deletion).all());
        admin("DescribeTopicPartitions", TOPIC, admin -> admin.describeTopics(List.of("orders")).allTopicNames());
        admin("DescribeConfigs", TOPIC, admin -> admin.describeConfigs(List.of(config)).all());
        admin("IncrementalAlterConfigs", TOPIC, admin -> admin.incrementalAlterConfigs(Map.of(config, List.of(change))).all());
        admin("DescribeProducers", TOPIC, admin -> admin.describeProducers(List.of(ORDERS)).all());
    }

    private void addRowsForGroups() {
        var member = new RemoveMembersFromConsumerGroupOptions(List.of(new MemberToRemove("anna")));
        admin("ListGroups", GROUP, EveryRequestTest::listGroups);
        admin("ConsumerGroupDescribe", GROUP, admin -> admin.describeConsumerGroups(List.of("billing")).all());
        admin("DescribeGroups", GROUP, admin -> admin.describeConsumerGroups(List.of("billing")).all());
        admin("LeaveGroup", GROUP, admin -> admin.removeMembersFromConsumerGroup("billing", member).all());
        admin("OffsetDelete", GROUP, admin -> admin.deleteConsumerGroupOffsets("billing", Set.of(ORDERS)).all());
        admin("DeleteGroups", GROUP, admin -> admin.deleteConsumerGroups(List.of("billing")).all());
        admin("ListTransactions", CLUSTER, admin -> admin.listTransactions().all());
        admin("DescribeTransactions", TRANSACTION, admin -> admin.describeTransactions(List.of("billing")).all());
        admin("WriteTxnMarkers", CLUSTER,
            admin -> admin.abortTransaction(new AbortTransactionSpec(ORDERS, 1, (short) 0, 0)).all());
    }

    private void addRowsForCluster() {
        var acl = new AclBinding(new ResourcePattern(ResourceType.TOPIC, "orders", PatternType.LITERAL),
            new AccessControlEntry("User:anna", "*", AclOperation.READ, AclPermissionType.ALLOW));
        var quota = new ClientQuotaAlteration(new ClientQuotaEntity(Map.of("user", "anna")),
            List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 1e6)));
        var user = new UserScramCredentialDeletion("anna", ScramMechanism.SCRAM_SHA_256);
        var replica = new TopicPartitionReplica("orders", 0, 1);
        admin("DescribeCluster", CLUSTER, admin -> admin.describeCluster().nodes());
        admin("ListConfigResources", CLUSTER, EveryRequestTest::listResources);
        admin("DescribeQuorum", CLUSTER, admin -> admin.describeMetadataQuorum().quorumInfo());
        admin("DescribeLogDirs", CLUSTER, admin -> admin.describeLogDirs(List.of(1)).allDescriptions());
        admin("AlterReplicaLogDirs", CLUSTER, admin -> admin.alterReplicaLogDirs(Map.of(replica, "other")).all());
        admin("ElectLeaders", CLUSTER, admin -> admin.electLeaders(ElectionType.PREFERRED, Set.of(ORDERS)).all());
        admin("ListPartitionReassignments", CLUSTER, admin -> admin.listPartitionReassignments().reassignments());
        admin("AlterPartitionReassignments", CLUSTER,
            admin -> admin.alterPartitionReassignments(Map.of(ORDERS, Optional.empty())).all());
        admin("CreateAcls", CLUSTER, admin -> admin.createAcls(List.of(acl)).all());
        admin("DescribeAcls", CLUSTER, admin -> admin.describeAcls(acl.toFilter()).values());
        admin("DeleteAcls", CLUSTER, admin -> admin.deleteAcls(List.of(acl.toFilter())).all());
        admin("DescribeClientQuotas", CLUSTER, admin -> admin.describeClientQuotas(ClientQuotaFilter.all()).entities());
        admin("AlterClientQuotas", CLUSTER, admin -> admin.alterClientQuotas(List.of(quota)).all());
        admin("DescribeUserScramCredentials", CLUSTER, admin -> admin.describeUserScramCredentials().all());
        admin("AlterUserScramCredentials", CLUSTER, admin -> admin.alterUserScramCredentials(List.of(user)).all());
    }

    private void producer(String kind, String error, boolean inTransaction, ThrowingConsumer<KafkaProducer<String, String>> use) {
        rows.add(new Row(kind, error, id -> {
            var settings = with(cluster.producerSettings(), "client.id", id);
            var producer = new KafkaProducer<String, String>(inTransaction ? with(settings, "transactional.id", id) : settings);
            try {
                if (inTransaction) {
                    producer.initTransactions();
                    producer.beginTransaction();
                }
                use.accept(producer);
            } finally {
                producer.close(Duration.ZERO);
            }
        }));
    }

    private static void send(KafkaProducer<String, String> producer) throws Exception {
        producer.send(new ProducerRecord<>("payments", "one crate")).get();
    }

    @SuppressWarnings("removal")
    private static void commit(KafkaProducer<String, String> producer) throws Exception {
        send(producer);
        producer.sendOffsetsToTransaction(OFFSETS, new ConsumerGroupMetadata("payments"));
        producer.commitTransaction();
    }

    private void member(String kind, String error, String protocol) {
        consumer(kind, error, protocol, consumer -> {
            consumer.subscribe(List.of("orders"));
            consumer.poll(LONG);
        });
    }

    private void consumer(String kind, String error, String protocol, Consumer<KafkaConsumer<String, String>> use) {
        rows.add(new Row(kind, error, id -> {
            var settings = cluster.consumerSettings(id);
            settings.putAll(Map.of("client.id", id, "group.protocol", protocol, "fetch.max.wait.ms", 10));
            try (var consumer = new KafkaConsumer<String, String>(
                    protocol.equals("classic") ? with(settings, "heartbeat.interval.ms", 50) : settings)) {
                use.accept(consumer);
            }
        }));
    }

    private void admin(String kind, String error, AdminCall use) {
        rows.add(new Row(kind, error, id -> {
            try (var admin = Admin.create(with(cluster.adminSettings(), "client.id", id))) {
                use.start(admin).get();
            }
        }));
    }

    @SuppressWarnings("removal")
    private static KafkaFuture<?> listGroups(Admin admin) {
        return admin.listConsumerGroups().all();
    }

    @SuppressWarnings("removal")
    private static KafkaFuture<?> listResources(Admin admin) {
        return admin.listClientMetricsResources().all();
    }

    private static KafkaFuture<?> alterConfigs(Admin admin) throws ReflectiveOperationException {
        var change = Map.of(new ConfigResource(ConfigResource.Type.TOPIC, "orders"), new Config(List.of()));
        return ((AlterConfigsResult) Admin.class.getMethod("alterConfigs", Map.class).invoke(admin, change)).all();
    }

    private static Map<String, Object> with(Map<String, Object> settings, String name, Object value) {
        settings.put(name, value);
        return settings;
    }

    /** Sends an ApiVersions of version 0, which needs no login, and returns those that the client knows, too. */
    private List<String> requestsOfBroker() throws IOException {
        var kinds = new ArrayList<String>();
        try (var socket = new Socket("127.0.0.1", Integer.parseInt(cluster.bootstrapServers().split(":")[1]))) {
            socket.getOutputStream().write(HexFormat.of().parseHex("0000000a" + "0012" + "0000" + "00000001" + "0000"));
            var in = new DataInputStream(socket.getInputStream());
            in.skipNBytes(10);                                          // length, correlation id and error
            for (int left = in.readInt(); left > 0; left--) {
                var id = in.readShort();
                in.skipNBytes(4);                                       // its versions
                if (ApiKeys.hasId(id)) {
                    kinds.add(ApiKeys.forId(id).name);
                }
            }
        }
        return kinds;
    }
}
