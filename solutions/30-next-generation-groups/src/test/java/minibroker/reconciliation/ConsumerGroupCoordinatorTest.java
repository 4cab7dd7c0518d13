package minibroker.reconciliation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import minibroker.group.GroupCoordinator;
import minibroker.group.GroupMetadata;
import minibroker.group.GroupMetadata.State;
import minibroker.group.GroupSettings;
import minibroker.group.MembershipHandler;
import minibroker.log.DerivedStateFactory;
import minibroker.log.LogDirectory;
import minibroker.log.LogDirectorySettings;
import minibroker.log.LogSettings;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataRecord.ConfigRecord;
import minibroker.metadata.MetadataRecord.PartitionRecord;
import minibroker.metadata.MetadataRecord.ResourceKind;
import minibroker.metadata.MetadataRecord.TopicRecord;
import minibroker.offset.CoordinatorLog;
import minibroker.offset.OffsetAndMetadata;
import minibroker.offset.OffsetCoordinator;
import minibroker.offset.OffsetSettings;
import minibroker.produce.HighWatermarkRule;
import minibroker.produce.LeaderAppend;
import minibroker.produce.Partitions;
import minibroker.reconciliation.ConsumerGroupCoordinator.Below;
import minibroker.runtime.Settings;
import minibroker.simulator.SimNode;
import minibroker.simulator.Simulation;
import minibroker.topics.Configuration;
import minibroker.wire.Access;
import minibroker.wire.ApiHandler;
import minibroker.wire.testkit.CapturedResponse;
import minibroker.wire.testkit.TestApiContext;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData.TopicPartitions;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ConsumerGroupDescribeRequest;
import org.apache.kafka.common.requests.ConsumerGroupHeartbeatRequest;
import org.apache.kafka.common.requests.HeartbeatRequest;
import org.apache.kafka.common.requests.JoinGroupRequest;
import org.apache.kafka.common.requests.JoinGroupResponse;
import org.apache.kafka.common.requests.SyncGroupRequest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The coordinator of groups with member epochs")
class ConsumerGroupCoordinatorTest {
    private static final String GROUP = "group";
    private static final int SESSION_MS = 45_000;
    private static final int CLASSIC_SESSION_MS = 10_000;
    private static final int REBALANCE_TIMEOUT_MS = 60_000;
    private static final int RETENTION_MS = 60_000;
    private static final TopicIdPartition HOME = new TopicIdPartition(new Uuid(7, 7), 0, OffsetSettings.TOPIC);
    private static final Uuid READINGS = new Uuid(8, 8);
    private static final List<Integer> US = List.of(1);

    private final Simulation simulation = new Simulation(1);
    private SimNode node;
    private Settings settings;
    private MetadataImage image = MetadataImage.EMPTY;
    private Access access = Access.ALLOW_ALL;
    private Errors admitted = Errors.NONE;
    private Errors replicated = Errors.NONE;
    private Partitions partitions;
    private CoordinatorLog log;
    private OffsetCoordinator offsets;
    private GroupCoordinator classic;
    private ConsumerGroupCoordinator groups;

    @BeforeEach
    void boot() {
        addTopic(HOME.topic(), HOME.topicId(), 1);
        addTopic("readings", READINGS, 2);
        startCoordinator(2);
    }

    private void startCoordinator(int maxSize) {
        var ofBroker = Stream.of(GroupSettings.ALL, OffsetSettings.ALL, ConsumerGroupSettings.ALL).flatMap(List::stream).toList();
        var configuration = new Configuration(1, List.of(), ofBroker, List.of(), List.of(ConsumerGroupSettings.OF_GROUPS),
                List.of(), Map.of("offsets.retention.minutes", "1", "group.consumer.max.size", "" + maxSize,
                        "offsets.retention.check.interval.ms", "1000"));
        settings = configuration.broker(MetadataImage.EMPTY);
        node = simulation.addNode("broker-" + maxSize);
        node.boot(here -> {
            try {
                var logs = LogDirectory.open(here.env(), here.loop(), LogDirectorySettings.defaults(1), DerivedStateFactory.NONE);
                partitions = new Partitions(logs, topic -> LogSettings.DEFAULT, HighWatermarkRule.ALONE);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            var clock = here.env().clock();
            var leader = new LeaderAppend(clock, partitions, (partition, batch, origin, acks, then) -> then.accept(admitted),
                    (partition, requiredOffset, acks, deadlineMs, then) -> then.accept(replicated));
            log = new CoordinatorLog(OffsetSettings.TOPIC, here.loop(), () -> image, partitions, leader, 5_000);
            offsets = new OffsetCoordinator(clock, log);
            classic = new GroupCoordinator(here.loop(), here.env(), settings, offsets);
            offsets.begin(classic, here.loop(), settings);
            groups = new ConsumerGroupCoordinator(here.loop(), clock, configuration, () -> image,
                    new Below(log, offsets, classic, offsets));
            partitions.leading(HOME, 0);
        });
        reload();
    }

    @Test
    @DisplayName("writes nothing for a heartbeat that changes nothing")
    void writesNothing() {
        var epoch = ask(join("a")).memberEpoch();
        admitted = Errors.NOT_ENOUGH_REPLICAS;

        assertThat(error(heartbeat("a", epoch).setTopicPartitions(owning(0, 1)))).isEqualTo(Errors.NONE);
        assertThat(error(heartbeat("a", epoch))).isEqualTo(Errors.NONE);
    }

    /** The response with the assignment may be lost, and a replaced coordinator may answer the member's retry. */
    @Test
    @DisplayName("repeats an assignment until the member reports it")
    void repeatsAnAssignment() {
        var epoch = ask(join("a")).memberEpoch();

        assertThat(ask(heartbeat("a", epoch)).assignment().topicPartitions()).singleElement()
                .satisfies(topic -> assertThat(topic.partitions()).containsExactly(0, 1));
        ask(heartbeat("a", epoch).setTopicPartitions(owning(0, 1)));
        assertThat(ask(heartbeat("a", epoch)).assignment()).isNull();
    }

    @Test
    @DisplayName("writes nothing for a full heartbeat of a member that has all its partitions")
    void writesNothingForOwnedPartitions() {
        var epoch = ask(join("a")).memberEpoch();
        admitted = Errors.NOT_ENOUGH_REPLICAS;

        assertThat(error(join("a").setMemberEpoch(epoch).setTopicPartitions(owning(0, 1)))).isEqualTo(Errors.NONE);
    }

    @ParameterizedTest(name = "it joins again: {0}")
    @ValueSource(booleans = {true, false})
    @DisplayName("gives a member no partition from memory, because it may have been replaced")
    void noPartitionFromMemory(boolean joinsAgain) {
        var epoch = ask(join("a")).memberEpoch();
        var request = joinsAgain ? join("a") : join("a").setMemberEpoch(epoch).setTopicPartitions(owning(0));
        replicated = Errors.REQUEST_TIMED_OUT;
        assertThat(error(request)).isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);

        replicated = Errors.NONE;
        assertThat(ask(request).assignment().topicPartitions().get(0).partitions()).containsExactly(0, 1);
    }

    @Test
    @DisplayName("does the same for the SyncGroup of a classic member")
    void noPartitionFromMemoryInSync() {
        var epoch = ask(join("a")).memberEpoch();
        joinClassic("b");
        ask(heartbeat("a", epoch));
        ask(heartbeat("a", epoch).setTopicPartitions(owning(0)));
        var sync = new SyncGroupRequest(
                new SyncGroupRequestData().setGroupId(GROUP).setMemberId("b").setGenerationId(joinClassic("b")), (short) 1);
        assertThat(group().current("b").assignment().assigned()).hasSize(1);
        replicated = Errors.REQUEST_TIMED_OUT;

        assertThat(ask(classicMembers()::sync, sync).errorCounts()).containsOnlyKeys(Errors.COORDINATOR_NOT_AVAILABLE);
    }

    @Test
    @DisplayName("does not tell a member an assignment that is written, but not committed")
    void waitsForTheCommit() {
        replicated = Errors.REQUEST_TIMED_OUT;
        assertThat(error(join("a"))).isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);
        assertThat(error(join("a"))).as("the retry, which changes nothing").isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);

        replicated = Errors.NONE;
        assertThat(ask(join("a")).assignment().topicPartitions().get(0).partitions()).containsExactly(0, 1);
    }

    @Test
    @DisplayName("does not confirm a member's change that is written, but not committed, even if its assignment stays")
    void waitsForTheCommitOfAMember() {
        var change = heartbeat("a", ask(join("a")).memberEpoch()).setRebalanceTimeoutMs(2 * REBALANCE_TIMEOUT_MS);
        replicated = Errors.REQUEST_TIMED_OUT;
        assertThat(error(change)).isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);

        assertThat(error(change)).as("the retry, which changes nothing").isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);

        replicated = Errors.NONE;
        assertThat(error(change)).isEqualTo(Errors.NONE);
    }

    @Test
    @DisplayName("has the same group after a replay, and removes a member that stays silent from then on")
    void replays() {
        var epoch = ask(join("a")).memberEpoch();
        ask(join("b").setSubscribedTopicRegex("read.*"));
        ask(heartbeat("a", epoch));
        var before = group();
        simulation.runFor(SESSION_MS - 1_000);

        reload();
        simulation.runFor(SESSION_MS - 1_000);
        assertThat(group()).isEqualTo(before);

        ask(heartbeat("a", epoch));
        simulation.runFor(2_000);
        assertThat(group().members()).containsOnlyKeys("a");
        assertThat(group().topicsByRegex()).isEmpty();
    }

    @Test
    @DisplayName("keeps a group's own setting within the broker's limits, which may have changed since it was set")
    void limitsOwnSettings() {
        image = image.with(new ConfigRecord(ResourceKind.GROUP, GROUP, "consumer.heartbeat.interval.ms", "20000"));

        assertThat(ask(join("a")).heartbeatIntervalMs()).isEqualTo(15_000);
    }

    @Test
    @DisplayName("removes a member that sends heartbeats, but does not give up a partition in time")
    void removesASlowMember() {
        var slow = ask(join("a")).memberEpoch();
        var waiting = ask(join("b")).memberEpoch();
        for (int i = 0; i < 3; i++) {
            assertThat(error(heartbeat("a", slow))).isEqualTo(Errors.NONE);
            assertThat(ask(heartbeat("b", waiting)).assignment()).isNull();
            simulation.runFor(REBALANCE_TIMEOUT_MS / 3);
        }

        assertThat(error(heartbeat("a", slow))).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
        assertThat(ask(heartbeat("b", waiting)).assignment().topicPartitions().get(0).partitions()).containsExactly(0, 1);
    }

    @Test
    @DisplayName("tries again to remove a member, and to follow a topic, if the log rejects the records")
    void triesAgain() {
        var epoch = ask(join("a")).memberEpoch();
        admitted = Errors.NOT_ENOUGH_REPLICAS;
        image = image.with(new PartitionRecord(READINGS, 2, US, US, 1, 0, 0));
        assertThat(error(heartbeat("a", epoch))).isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);
        admitted = Errors.NONE;
        assertThat(ask(heartbeat("a", epoch)).memberEpoch()).isEqualTo(epoch + 1);

        admitted = Errors.NOT_ENOUGH_REPLICAS;
        simulation.runFor(SESSION_MS + 1_000);
        admitted = Errors.NONE;
        simulation.runFor(2_000);
        assertThat(classic.hasMembers(GROUP)).isFalse();
    }

    @Test
    @DisplayName("keeps old offsets for their retention after the last member has left, and then deletes them with the group")
    void expires() {
        var epoch = ask(join("a")).memberEpoch();
        commitAndStay(epoch);
        assertThat(offsets.offsets(GROUP)).hasSize(1);

        ask(heartbeat("a", Heartbeat.LEAVE));
        simulation.runFor(RETENTION_MS / 2);
        reload();
        simulation.runFor(RETENTION_MS / 2 - 2_000);
        assertThat(offsets.offsets(GROUP)).hasSize(1);

        simulation.runFor(4_000);
        reload();

        assertThat(offsets.offsets(GROUP)).isEmpty();
        assertThat(classic.groupIds()).isEmpty();
    }

    @Test
    @DisplayName("keeps them if a classic member then takes the group over")
    void keepsOffsetsForAClassicMember() {
        commitAndStay(ask(join("a")).memberEpoch());
        ask(heartbeat("a", Heartbeat.LEAVE));

        node.loop().submit(() -> groups.makeClassic(GROUP, error -> {}));
        simulation.runFor(RETENTION_MS / 2);

        assertThat(offsets.offsets(GROUP)).hasSize(1);
    }

    @Test
    @DisplayName("rejects a bad pattern, an unknown assignor and one member too many, and stores nothing of them")
    void rejects() {
        assertThat(error(join("a").setSubscribedTopicRegex("("))).isEqualTo(Errors.INVALID_REGULAR_EXPRESSION);
        assertThat(error(join("a").setServerAssignor("sticky"))).isEqualTo(Errors.UNSUPPORTED_ASSIGNOR);
        assertThat(error(heartbeat("a", 3))).isEqualTo(Errors.GROUP_ID_NOT_FOUND);
        assertThat(classic.groupIds()).isEmpty();

        ask(join("a"));
        ask(join("b"));
        assertThat(error(join("c"))).isEqualTo(Errors.GROUP_MAX_SIZE_REACHED);
    }

    @Test
    @DisplayName("asks for the permissions on the group and on each topic, and a pattern skips forbidden topics")
    void asksForPermissions() {
        access = (who, operation, type, name) -> operation != AclOperation.READ;
        assertThat(error(join("a"))).isEqualTo(Errors.GROUP_AUTHORIZATION_FAILED);

        access = (who, operation, type, name) -> List.of(GROUP, "readings").contains(name);
        assertThat(error(join("a").setSubscribedTopicNames(List.of("missing")))).isEqualTo(Errors.TOPIC_AUTHORIZATION_FAILED);
        ask(join("a").setSubscribedTopicNames(null).setSubscribedTopicRegex(".*"));
        assertThat(group().subscribedTopics()).containsExactly("readings");
        assertThat(describeError()).isEqualTo(Errors.NONE);

        access = (who, operation, type, name) -> name.equals(GROUP);
        assertThat(describeError()).isEqualTo(Errors.TOPIC_AUTHORIZATION_FAILED);
        access = (who, operation, type, name) -> false;
        assertThat(describeError()).isEqualTo(Errors.GROUP_AUTHORIZATION_FAILED);
    }

    @Test
    @DisplayName("removes a classic member after its own session, or if it sends heartbeats and does not join again")
    void removesClassicMembers() {
        var epoch = ask(join("a")).memberEpoch();
        joinClassic("silent");
        simulation.runFor(CLASSIC_SESSION_MS + 1);
        assertThat(group().members()).containsOnlyKeys("a");

        var request = new HeartbeatRequestData().setGroupId(GROUP).setMemberId("slow").setGenerationId(joinClassic("slow"));
        epoch = ask(heartbeat("a", epoch).setSubscribedTopicNames(List.of("missing")).setTopicPartitions(List.of()))
                .memberEpoch();
        for (int ms = 0; ms < REBALANCE_TIMEOUT_MS; ms += CLASSIC_SESSION_MS / 2) {
            assertThat(ask(classicMembers()::heartbeat, new HeartbeatRequest.Builder(request).build()).errorCounts())
                    .containsOnlyKeys(Errors.REBALANCE_IN_PROGRESS);
            ask(heartbeat("a", epoch));
            simulation.runFor(CLASSIC_SESSION_MS / 2);
        }
        assertThat(group().members()).containsOnlyKeys("a");
    }

    @Test
    @DisplayName("rebalances a group that has become classic, and so does the next coordinator")
    void rebalancesAfterADowngrade() {
        ask(join("a"));
        joinClassic("b");
        ask(heartbeat("a", Heartbeat.LEAVE));

        for (int coordinators = 0; coordinators < 2; coordinators++) {
            assertThat(groups.find(GROUP)).isEmpty();
            assertThat(classic.find(GROUP).orElseThrow().metadata()).returns(State.PREPARING_REBALANCE, GroupMetadata::state)
                    .returns(Set.of("b"), now -> now.members().keySet());
            reload();
        }
    }

    @Test
    @DisplayName("runs the assignor only a few times when hundreds join, and gives each a target a second later")
    void assignsLargeGroupsRarely() {
        joinMany(300);
        assertThat(groups.rebalances()).isLessThan(10);

        simulation.runFor(1_000);
        ask(heartbeat("m0", group().current("m0").epoch()));
        assertThat(group().targets().values()).hasSize(300).allMatch(target -> target.size() == 2);
    }

    @Test
    @DisplayName("keeps a subscription that all members have only once, even after a replay")
    void sharesSubscriptions() {
        joinMany(3);
        reload();

        assertThat(group().members().get("m0").topics()).isSameAs(group().members().get("m2").topics());
    }

    @Test
    @DisplayName("adds a new topic to a regular expression that it has evaluated before")
    void matchesNewTopics() {
        var epoch = ask(join("a").setSubscribedTopicNames(null).setSubscribedTopicRegex("read.*")).memberEpoch();
        addTopic("ready", new Uuid(9, 9), 1);

        assertThat(ask(heartbeat("a", epoch)).assignment().topicPartitions()).hasSize(2);
    }

    // ---- scenario ----

    /** Commits an offset, and lets the member "a" stay until that is older than the retention. */
    private void commitAndStay(int epoch) {
        var offset = new OffsetAndMetadata(5, -1, "", node.env().clock().wallMs());
        node.loop().submit(() -> offsets.commit(GROUP, Map.of(new TopicPartition("readings", 0), offset), error -> {}));
        for (int i = 0; i < 4; i++) {
            simulation.runFor(SESSION_MS / 2);
            ask(heartbeat("a", epoch));
        }
    }

    private void joinMany(int count) {
        startCoordinator(count);
        addTopic("wide", new Uuid(9, 9), 2 * count);
        IntStream.range(0, count).forEach(i ->
                assertThat(error(join("m" + i).setSubscribedTopicNames(List.of("wide")))).isEqualTo(Errors.NONE));
    }

    private ClassicMemberHandler classicMembers() {
        return new ClassicMemberHandler(groups, node.env().random(), new MembershipHandler(classic, settings));
    }

    /** Returns its generation. */
    private int joinClassic(String memberId) {
        var request = new JoinGroupRequestData().setGroupId(GROUP).setMemberId(memberId).setProtocolType("consumer")
                .setSessionTimeoutMs(CLASSIC_SESSION_MS).setRebalanceTimeoutMs(REBALANCE_TIMEOUT_MS);
        request.protocols().add(new JoinGroupRequestProtocol().setName("range")
                .setMetadata(ConsumerProtocol.serializeSubscription(new Subscription(List.of("readings"))).array()));
        var response = (JoinGroupResponse) ask(classicMembers()::join, new JoinGroupRequest(request, (short) 1));
        assertThat(response.error()).isEqualTo(Errors.NONE);
        return response.data().generationId();
    }

    private void addTopic(String name, Uuid id, int size) {
        image = image.with(new TopicRecord(name, id));
        IntStream.range(0, size).forEach(number -> image = image.with(new PartitionRecord(id, number, US, US, 1, 0, 0)));
    }

    private void reload() {
        node.loop().submit(() -> {
            log.gone(HOME);
            log.leading(HOME, 0);
        });
        simulation.runFor(10);
    }

    private ConsumerGroup group() {
        return groups.find(GROUP).orElseThrow();
    }

    private static ConsumerGroupHeartbeatRequestData heartbeat(String memberId, int epoch) {
        return new ConsumerGroupHeartbeatRequestData().setGroupId(GROUP).setMemberId(memberId).setMemberEpoch(epoch);
    }

    private static ConsumerGroupHeartbeatRequestData join(String memberId) {
        return heartbeat(memberId, Heartbeat.JOIN).setRebalanceTimeoutMs(REBALANCE_TIMEOUT_MS)
                .setSubscribedTopicNames(List.of("readings")).setTopicPartitions(List.of());
    }

    private static List<TopicPartitions> owning(Integer... numbers) {
        return List.of(new TopicPartitions().setTopicId(READINGS).setPartitions(List.of(numbers)));
    }

    private Errors error(ConsumerGroupHeartbeatRequestData request) {
        return Errors.forCode(ask(request).errorCode());
    }

    private ConsumerGroupHeartbeatResponseData ask(ConsumerGroupHeartbeatRequestData request) {
        return (ConsumerGroupHeartbeatResponseData) ask(new ConsumerGroupHeartbeatHandler(groups, node.env().random()),
                new ConsumerGroupHeartbeatRequest(request, (short) 1)).data();
    }

    private Errors describeError() {
        var request = new ConsumerGroupDescribeRequestData().setGroupIds(List.of(GROUP));
        return ask(new ConsumerGroupDescribeHandler(groups), new ConsumerGroupDescribeRequest(request, (short) 1))
                .errorCounts().keySet().iterator().next();
    }

    private AbstractResponse ask(ApiHandler handler, AbstractRequest request) {
        var reply = new CapturedResponse();
        node.loop().submit(() -> handler.handle(TestApiContext.of(request.apiKey(), 1, "PLAINTEXT", access), request, reply));
        simulation.runFor(1);
        return reply.response();
    }
}
