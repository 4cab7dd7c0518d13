package brokerfromscratch.checks;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.brokers.BrokerCluster;
import brokerfromscratch.brokers.ClusterPlan;
import brokerfromscratch.brokers.admin.DirectRequests;
import brokerfromscratch.brokers.admin.Topics;
import brokerfromscratch.testkit.Patience;
import brokerfromscratch.testkit.RawConnection;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AlterClientQuotasRequestData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.EntityData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.EntryData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.OpData;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialUpsertion;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreateAclsRequestData.AclCreation;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;
import org.apache.kafka.common.requests.FindCoordinatorResponse;
import org.apache.kafka.common.requests.ListGroupsResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("A request with a long text")
@Tag("long")
class LongTextsCheck {
    /** Stands for bytes that aren't UTF-8, which kafka-clients can't send. Each grows to three bytes, one too many in all. */
    private static final String BAD = "~".repeat(10_922) + "ab";
    private static final String LONGEST = "\u20ac".repeat(10_922) + "a";
    private static final TopicPartition READINGS = new TopicPartition("readings", 0);

    private static BrokerCluster cluster;
    private static int groups;
    private static int transactions;

    private record Request(String what, String clientId, int version, ApiMessage body) {
        @Override
        public String toString() {
            return ApiKeys.forId(body.apiKey()).name + ", " + what;
        }
    }

    @BeforeAll
    static void start() throws IOException {
        cluster = ClusterPlan.threads(3).with(Map.of("offsets.topic.num.partitions", "1", "group.initial.rebalance.delay.ms", "0",
                "transaction.state.log.num.partitions", "1", "offset.metadata.max.bytes", "40000")).start();
        topics().create(READINGS.topic(), 1, Map.of());
        groups = coordinator(CoordinatorType.GROUP);
        transactions = coordinator(CoordinatorType.TRANSACTION);
        Patience.await("the coordinator").until(() -> error(groups, 8, commit("plain", "")) == Errors.NONE);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    static Stream<Request> unstorable() {
        return Stream.of(new Request("group id", "c", 2, commit(BAD, "")), new Request("metadata", "c", 8, commit("new", BAD)),
                new Request("group id", "c", 3, TransactionRequests.of(BAD).commitOffset(READINGS, Uuid.ZERO_UUID, 1)),
                new Request("transactional id", "c", 4, TransactionRequests.of(BAD).init(60_000)),
                new Request("group id", "c", 0, join(BAD, "range")), new Request("protocol", "c", 0, join("new", BAD)),
                new Request("protocol type", "c", 0, join("new", "range").setProtocolType(BAD)),
                new Request("instance id", "c", 9, join("new", "range").setGroupInstanceId(BAD)),
                new Request("client id", BAD, 0, join("new", "range")),
                new Request("a client id that makes the member id too long", LONGEST, 0, join("new", "range")),
                new Request("an instance id that does", "c", 9, join("new", "range").setGroupInstanceId(LONGEST)),
                new Request("a topic in its subscription", "c", 0, subscribing(BAD, null)),
                new Request("the rack in its subscription", "c", 0, subscribing("readings", BAD)),
                new Request("client id", BAD, 1, heartbeat("new")), new Request("rack", "c", 1, heartbeat("new").setRackId(BAD)),
                new Request("client id", BAD, 1, new ShareGroupHeartbeatRequestData().setGroupId("new").setMemberId("m")
                        .setSubscribedTopicNames(List.of(READINGS.topic()))));
    }

    static Stream<Request> storable() {
        return Stream.of(new Request("group id and metadata", "c", 8, commit(LONGEST, LONGEST)),
                new Request("a client id that it doesn't store", BAD, 8, commit("plain", "")),
                new Request("a few bytes that aren't UTF-8", "c", 8, commit("~~", "")),
                new Request("the longest client id", "c".repeat(32_767 - 23), 0, join("classic", "range")),
                new Request("client id", LONGEST, 1, heartbeat("modern")));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("unstorable")
    @DisplayName("is refused, and creates no group, if a coordinator couldn't store that text")
    void refused(Request request) throws IOException {
        var before = groupIds();

        assertThat(TransactionRequests.errorOf(ask(groups, request))).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(groupIds()).isEqualTo(before);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("storable")
    @DisplayName("succeeds if the text fits")
    void accepted(Request request) throws IOException {
        assertThat(TransactionRequests.errorOf(ask(groups, request))).isEqualTo(Errors.NONE);
    }

    static Stream<Request> adminRequests() {
        var user = new ScramCredentialUpsertion().setName(BAD).setMechanism((byte) 1).setIterations(4096)
                .setSalt(new byte[16]).setSaltedPassword(new byte[32]);
        var quota = new EntryData().setEntity(List.of(new EntityData().setEntityType("user").setEntityName(BAD)))
                .setOps(List.of(new OpData().setKey("producer_byte_rate").setValue(1_000)));
        var group = new AlterConfigsResource().setResourceType(ConfigResource.Type.GROUP.id()).setResourceName(BAD);
        group.configs().add(new AlterableConfig().setName("consumer.session.timeout.ms").setValue("50000"));
        var setting = new IncrementalAlterConfigsRequestData();
        setting.resources().add(group);
        var acl = new AclCreation().setResourceType(ResourceType.GROUP.code()).setResourceName(BAD).setPrincipal("User:a")
                .setHost("*").setResourcePatternType(PatternType.LITERAL.code()).setOperation(AclOperation.READ.code())
                .setPermissionType(AclPermissionType.ALLOW.code());
        return Stream.of(new Request("user", "c", 0, new AlterUserScramCredentialsRequestData().setUpsertions(List.of(user))),
                new Request("user", "c", 0, new AlterClientQuotasRequestData().setEntries(List.of(quota))),
                new Request("group id", "c", 0, setting),
                new Request("group id", "c", 1, new CreateAclsRequestData().setCreations(List.of(acl))));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("adminRequests")
    @DisplayName("is refused if a listing couldn't show that text")
    void unlistable(Request request) throws IOException {
        assertThat(ask(1, request).errorCounts()).containsOnlyKeys(Errors.INVALID_REQUEST);
    }

    @Test
    @DisplayName("isn't passed on to the coordinator of a transaction")
    void notPassedOn() throws IOException {
        var leader = transactions % 3 + 1;
        topics().moveLeader(READINGS.topic(), 0, leader);

        assertThat(error(leader, 11, new TransactionRequests(BAD, 1, (short) 0).produce(READINGS, 0, "-18")))
                .isEqualTo(Errors.INVALID_PRODUCER_ID_MAPPING);
    }

    private static Topics topics() {
        return new Topics(new DirectRequests(cluster.brokerIds(), id -> cluster.node(id).port(), null));
    }

    private static int coordinator(CoordinatorType type) throws IOException {
        var find = new Request("", "c", 3, TransactionRequests.of("any").find(type));
        for (var id : cluster.brokerIds()) {
            Patience.await("a coordinator").until(() -> TransactionRequests.errorOf(ask(id, find)) == Errors.NONE);
        }
        return ((FindCoordinatorResponse) ask(1, find)).node().id();
    }

    private static Set<?> groupIds() throws IOException {
        var response = (ListGroupsResponse) ask(groups, new Request("", "c", 0, new ListGroupsRequestData()));
        return Set.copyOf(response.data().groups());
    }

    private static Errors error(int brokerId, int version, ApiMessage body) throws IOException {
        return TransactionRequests.errorOf(ask(brokerId, new Request("", "c", version, body)));
    }

    private static AbstractResponse ask(int brokerId, Request request) throws IOException {
        var header = new RequestHeader(ApiKeys.forId(request.body.apiKey()), (short) request.version, request.clientId, 1);
        var bytes = new String(RawConnection.bytesOf(header, request.body), ISO_8859_1);
        try (var connection = RawConnection.to(cluster.node(brokerId).port(), DirectRequests.TIMEOUT)) {
            connection.sendBytes(bytes.replace("~~", "\u00ff\u00ff").getBytes(ISO_8859_1));
            return connection.receive(header);
        }
    }

    private static OffsetCommitRequestData commit(String groupId, String metadata) {
        var partition = new OffsetCommitRequestPartition().setCommittedMetadata(metadata);
        return new OffsetCommitRequestData().setGroupId(groupId)
                .setTopics(List.of(new OffsetCommitRequestTopic().setName(READINGS.topic()).setPartitions(List.of(partition))));
    }

    private static JoinGroupRequestData join(String groupId, String protocol) {
        var request = new JoinGroupRequestData().setGroupId(groupId).setProtocolType("consumer").setSessionTimeoutMs(600_000);
        request.protocols().add(new JoinGroupRequestProtocol().setName(protocol));
        return request;
    }

    private static JoinGroupRequestData subscribing(String topic, String rackOrNull) {
        var request = join("new", "range");
        request.protocols().find("range").setMetadata(Utils.toArray(ConsumerProtocol.serializeSubscription(
                new Subscription(List.of(topic), null, List.of(), -1, Optional.ofNullable(rackOrNull)))));
        return request;
    }

    private static ConsumerGroupHeartbeatRequestData heartbeat(String groupId) {
        return new ConsumerGroupHeartbeatRequestData().setGroupId(groupId).setMemberId("m").setRebalanceTimeoutMs(60_000)
                .setSubscribedTopicNames(List.of(READINGS.topic())).setTopicPartitions(List.of());
    }
}
