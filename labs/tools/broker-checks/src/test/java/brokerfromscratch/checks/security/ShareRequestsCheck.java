package brokerfromscratch.checks.security;

import static brokerfromscratch.checks.ShareRequests.acquired;
import static brokerfromscratch.checks.ShareRequests.batch;
import static org.apache.kafka.clients.consumer.AcknowledgeType.ACCEPT;
import static org.apache.kafka.clients.consumer.AcknowledgeType.RELEASE;
import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.checks.ShareRequests;
import brokerfromscratch.testkit.SimClient;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import minibroker.metadata.MetadataImage;
import minibroker.offset.OffsetSettings;
import minibroker.share.RecordState;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.AlterClientQuotasRequestData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.EntityData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.EntryData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.OpData;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreateAclsRequestData.AclCreation;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ReadShareGroupStateResponse;
import org.apache.kafka.common.requests.ShareFetchResponse;
import org.apache.kafka.common.requests.ShareGroupHeartbeatResponse;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Single requests in virtual time, to three brokers with logins and ACLs. The partition has ten records, one in each batch. */
@Tag("long")
@DisplayName("The requests of a share group")
class ShareRequestsCheck {
    private static final String NAME = "jobs";

    private final SimulatedNodes nodes = new SimulatedNodes(3, Map.of("default.replication.factor", "3",
            "quota.window.num", "2", "broker.session.timeout.ms", "3000"));
    private ShareRequests requests;

    @BeforeEach
    void givenJobs() {
        nodes.arrange(ApiKeys.METADATA, (short) 4, new AnyRequest(NAME, Uuid.ZERO_UUID).of(ApiKeys.METADATA, (short) 4));
        requests = new ShareRequests(NAME, NAME, image().topic(NAME).orElseThrow().id());
        var any = new AnyRequest(NAME, requests.topicId());
        IntStream.range(0, 10).forEach(i -> nodes.arrange(ApiKeys.PRODUCE, (short) 9, any.of(ApiKeys.PRODUCE, (short) 9)));
        nodes.arrange(ApiKeys.FIND_COORDINATOR, (short) 3, any.of(ApiKeys.FIND_COORDINATOR, (short) 3));
        nodes.arrange(ApiKeys.ALTER_SHARE_GROUP_OFFSETS, (short) 0, requests.reset(0));
    }

    @Test
    @DisplayName("are answered in their older versions, too")
    void olderVersions() {
        var client = atLeader("admin");
        var fetched = nodes.ask(client, ApiKeys.SHARE_FETCH, (short) 1, requests.fetch("ann", 0, 2, List.of())).orElseThrow();
        var done = nodes.ask(client, ApiKeys.SHARE_ACKNOWLEDGE, (short) 1,
                requests.acknowledge("ann", 1, List.of(batch(0, 1, ACCEPT)))).orElseThrow();

        assertThat(acquired(fetched)).containsExactly("0x1", "1x1");
        assertThat(done.errorCounts()).containsOnlyKeys(Errors.NONE);
        assertThat(nodes.arrange(ApiKeys.DESCRIBE_SHARE_GROUP_OFFSETS, (short) 0, requests.describeOffsets()).toString())
                .contains("startOffset=2");
    }

    @Test
    @DisplayName("list a partition without records in the first response of a session, and not in the next")
    void firstResponse() {
        ask(atLeader("admin"), requests.fetch("ann", 0, 10, List.of()));
        var client = atLeader("admin");

        var first = (ShareFetchResponse) ask(client, requests.fetch("bob", 0, 1, List.of()).setMaxWaitMs(100));
        var next = (ShareFetchResponse) ask(client, requests.fetch("bob", 1, 1, List.of()).setMaxWaitMs(100));

        assertThat(first.data().responses().find(requests.topicId()).partitions()).hasSize(1);
        assertThat(acquired(first)).isEmpty();
        assertThat(next.data().responses()).isEmpty();
    }

    @Test
    @DisplayName("give the first member of a new group the epoch 2")
    void firstEpoch() {
        requests = new ShareRequests("new", NAME, requests.topicId());

        assertThat(heartbeat(0).memberEpoch()).isEqualTo(2);
    }

    @Test
    @DisplayName("give a tool the state and the count of each record, and are counted in the metrics")
    void areVisible() {
        var client = atLeader("admin");
        ask(client, requests.fetch("ann", 0, 4, List.of()));
        ask(client, requests.acknowledge("ann", 1, List.of(batch(0, 2, ACCEPT, RELEASE, ACCEPT))));

        var state = ((ReadShareGroupStateResponse) ask(atCoordinator("admin"), requests.readState(-1)))
                .data().results().get(0).partitions().get(0);
        assertThat(state.startOffset()).isOne();
        assertThat(state.stateBatches()).map(each -> each.firstOffset() + " " + RecordState.of(each.deliveryState()))
                .containsExactly("1 AVAILABLE", "2 ACKNOWLEDGED", "3 ACQUIRED");
        assertThat(metric(NAME, "ShareGroupMetrics,name=RecordAcknowledgementsPerSec,ackType=Accept", "Count")).isEqualTo(2);
        assertThat(metric(NAME, "ShareSessionCache,name=ShareSessionsCount", "Value")).isOne();
        assertThat(metric(NAME, "BrokerTopicMetrics,name=BytesOutPerSec,topic=jobs", "Count")).isPositive();
        assertThat(metric(OffsetSettings.TOPIC, "group-coordinator-metrics,state=Empty", "share-group-count")).isOne();
    }

    @Test
    @DisplayName("find the records of a worker whose connection is closed, long before its locks expire")
    void connectionIsClosed() {
        var killed = atLeader("admin");
        ask(killed, requests.fetch("ann", 0, 2, List.of()));
        nodes.disconnect(killed);

        assertThat(acquired(ask(atLeader("admin"), requests.fetch("bob", 0, 3, List.of())))).containsExactly("0x2", "1x2", "2x1");
    }

    @Test
    @DisplayName("keep a member across a change of the coordinator, and remove it when it stays silent")
    void membersAreStored() {
        var epoch = heartbeat(0).memberEpoch();
        nodes.kill(leaderOf(OffsetSettings.TOPIC));
        nodes.simulation.runFor(15_000);
        assertThat(heartbeat(epoch).memberEpoch()).isEqualTo(epoch).isPositive();

        nodes.simulation.runFor(46_000);
        assertThat(Errors.forCode(heartbeat(epoch).errorCode())).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
    }

    @Test
    @DisplayName("get no record from a leader whose state a newer leader has read")
    void leaderIsFenced() {
        var client = atLeader("admin");
        ask(client, requests.fetch("ann", 0, 1, List.of()));
        ask(atCoordinator("admin"), requests.readState(99));

        assertThat(ask(client, requests.acknowledge("ann", 1, List.of(batch(0, 0, ACCEPT)))).errorCounts())
                .containsKey(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(acquired(ask(client, requests.fetch("ann", 2, 1, List.of()).setMaxWaitMs(1_000)))).isEmpty();
    }

    @Test
    @DisplayName("need READ on the group and on the topic")
    void needAcls() {
        allowNobodyToRead(ResourceType.GROUP);
        assertThat(ask(atCoordinator("nobody"), requests.heartbeat("ann", 0)).errorCounts())
                .containsKey(Errors.TOPIC_AUTHORIZATION_FAILED);
        for (var request : List.of(requests.fetch("ann", 0, 1, List.of()),
                requests.acknowledge("ann", 1, List.of(batch(0, 0, ACCEPT))))) {
            assertThat(ask(atLeader("nobody"), request).errorCounts()).containsKey(Errors.TOPIC_AUTHORIZATION_FAILED);
        }
        assertThat(ask(atCoordinator("nobody"), requests.reset(5)).errorCounts()).containsKey(Errors.TOPIC_AUTHORIZATION_FAILED);
        assertThat(ask(atCoordinator("nobody"), requests.describeOffsets()).toString()).doesNotContain("startOffset");

        allowNobodyToRead(ResourceType.TOPIC);
        assertThat(acquired(ask(atLeader("nobody"), requests.fetch("ann", 0, 1, List.of())))).containsExactly("0x1");
        assertThat(ask(atCoordinator("nobody"), requests.deleteOffsets()).errorCounts())
                .containsKey(Errors.GROUP_AUTHORIZATION_FAILED);
    }

    @Test
    @DisplayName("share the quota of Fetch, and lock no record while the client has a debt")
    void haveAQuota() {
        var quota = new EntryData().setEntity(List.of(new EntityData().setEntityType("user").setEntityName("admin")))
                .setOps(List.of(new OpData().setKey("consumer_byte_rate").setValue(20)));
        nodes.arrange(ApiKeys.ALTER_CLIENT_QUOTAS, (short) 1, new AlterClientQuotasRequestData().setEntries(List.of(quota)));
        var first = ask(atLeader("admin"), requests.fetch("ann", 0, 5, List.of()));
        var plain = nodes.ask(atLeader("admin"), ApiKeys.FETCH, (short) 12,
                new AnyRequest(NAME, requests.topicId()).of(ApiKeys.FETCH, (short) 12)).orElseThrow();

        assertThat(acquired(first)).containsExactly("0x1");
        assertThat(List.of(first, plain)).allMatch(response -> response.throttleTimeMs() > 1_000);
        assertThat(acquired(ask(atLeader("admin"), requests.fetch("bob", 0, 5, List.of())))).isEmpty();
        nodes.simulation.runFor(first.throttleTimeMs());
        assertThat(acquired(ask(atLeader("admin"), requests.fetch("bob", 0, 5, List.of())))).containsExactly("1x1");
    }

    // ---- scenario ----

    private ShareGroupHeartbeatResponseData heartbeat(int epoch) {
        return ((ShareGroupHeartbeatResponse) ask(atCoordinator("admin"), requests.heartbeat("ann", epoch))).data();
    }

    private void allowNobodyToRead(ResourceType type) {
        nodes.arrange(ApiKeys.CREATE_ACLS, (short) 2, new CreateAclsRequestData().setCreations(List.of(new AclCreation()
                .setPrincipal("User:nobody").setHost("*").setResourceType(type.code()).setResourceName(NAME)
                .setResourcePatternType(PatternType.LITERAL.code()).setOperation(AclOperation.READ.code())
                .setPermissionType(AclPermissionType.ALLOW.code()))));
    }

    private AbstractResponse ask(SimClient client, ApiMessage request) {
        return nodes.ask(client, ApiKeys.forId(request.apiKey()), request.highestSupportedVersion(), request).orElseThrow();
    }

    private SimClient atLeader(String user) {
        return nodes.client("PLAIN", user, leaderOf(NAME), SimulatedNodes.CLIENT_PORT);
    }

    private SimClient atCoordinator(String user) {
        return nodes.client("PLAIN", user, leaderOf(OffsetSettings.TOPIC), SimulatedNodes.CLIENT_PORT);
    }

    private int metric(String atLeaderOf, String name, String attribute) {
        return nodes.ready().get(leaderOf(atLeaderOf)).metrics().get("kafka.server:type=" + name).get(attribute).intValue();
    }

    private int leaderOf(String topic) {
        return image().topic(topic).flatMap(found -> found.partition(0)).orElseThrow().leader();
    }

    private MetadataImage image() {
        return nodes.ready().values().iterator().next().image();
    }
}
