package brokerfromscratch.checks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import brokerfromscratch.testkit.Clients;
import brokerfromscratch.testkit.Cluster;
import brokerfromscratch.testkit.ClusterTest;
import brokerfromscratch.testkit.PublicProtocol;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.MemberToRemove;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.RangeAssignor;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.UnknownMemberIdException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

@PublicProtocol
@ClusterTest(settings = {"group.consumer.heartbeat.interval.ms=50", "group.consumer.min.heartbeat.interval.ms=50",
    "group.consumer.assignment.interval.ms=0", "group.initial.rebalance.delay.ms=0", "offsets.topic.num.partitions=2"})
@DisplayName("A running group")
@Tag("long")
class ProtocolChangeCheck {
    private static final Duration PATIENCE = Duration.ofSeconds(40);          // less than a session, which must not have to end
    private static final int PARTITIONS = 6;
    private static final Map<String, Object> NEW = Map.of("group.protocol", "consumer");
    private static final Map<String, Object> EAGER = classic(RangeAssignor.class);

    private final List<Consumer<String, String>> members = new ArrayList<>();
    private Clients clients;
    private String topic;                 // of this test, and its group has the same name

    /** Sends each member a note with its partitions, as Kafka Streams does. */
    public static final class NotingAssignor extends RangeAssignor {
        @Override
        public GroupAssignment assign(org.apache.kafka.common.Cluster metadata, GroupSubscription group) {
            var noted = new HashMap<String, Assignment>();
            super.assign(metadata, group).groupAssignment()
                    .forEach((id, each) -> noted.put(id, new Assignment(each.partitions(), ByteBuffer.allocate(1))));
            return new GroupAssignment(noted);
        }
    }

    @BeforeEach
    void givenATopic(Clients clients, TestInfo test) throws Exception {
        this.clients = clients;
        this.topic = test.getTestMethod().orElseThrow().getName();
        clients.createTopic(topic, PARTITIONS);
    }

    @Test
    @DisplayName("changes its protocol one eager member after the other, and back")
    void withEagerMembers() throws Exception {
        thereAndBack(EAGER);
    }

    @Test
    @DisplayName("changes its protocol one cooperative member after the other, and back")
    void withCooperativeMembers() throws Exception {
        thereAndBack(classic(CooperativeStickyAssignor.class));
    }

    private void thereAndBack(Map<String, Object> classic) throws Exception {
        start(classic, null);
        start(classic, null);
        awaitStable(GroupType.CLASSIC);
        for (var protocol : List.of(NEW, NEW, classic)) {
            restartOldest(protocol, null);
            awaitStable(GroupType.CONSUMER);
        }
        assertThat(described().members()).map(each -> each.upgraded().orElseThrow()).containsExactlyInAnyOrder(true, false);
        for (var member : members) {
            member.commitSync(Map.of(member.assignment().iterator().next(), new OffsetAndMetadata(0)));
        }

        restartOldest(classic, null);
        awaitStable(GroupType.CLASSIC);
        assertThat(clients.admin().listConsumerGroupOffsets(topic).partitionsToOffsetAndMetadata().get()).hasSize(2);
    }

    @Test
    @DisplayName("of static members changes its protocol and back without a rebalance, also if the broker restarts in between")
    void withStaticMembers(Cluster cluster) throws Exception {
        start(EAGER, "a");
        start(EAGER, "b");
        awaitStable(GroupType.CLASSIC);
        var shares = members.stream().map(member -> Set.copyOf(member.assignment())).toList();
        var generation = members.get(0).groupMetadata().generationId();

        restartOldest(NEW, "a");
        awaitStable(GroupType.CONSUMER);
        cluster.restart(cluster.onlyBroker());
        restartOldest(NEW, "b");
        awaitStable(GroupType.CONSUMER);
        restartOldest(EAGER, "a");
        awaitStable(GroupType.CONSUMER);
        restartOldest(EAGER, "b");
        awaitStable(GroupType.CLASSIC);

        assertThat(members).map(Consumer::assignment).isEqualTo(shares);
        assertThat(members).allMatch(member -> member.groupMetadata().generationId() == generation);
    }

    @Test
    @DisplayName("lets Admin remove a stopped static member of either kind, and is classic when only classic members remain")
    void losesStoppedMembers() throws Exception {
        start(EAGER, "a");
        awaitStable(GroupType.CLASSIC);
        start(NEW, "b");
        awaitStable(GroupType.CONSUMER);
        start(EAGER, null);
        awaitStable(GroupType.CONSUMER);

        members.remove(0).close();
        remove("a");
        awaitStable(GroupType.CONSUMER);
        assertThatThrownBy(() -> remove("a")).hasRootCauseInstanceOf(UnknownMemberIdException.class);

        members.remove(0).close();
        remove("b");
        awaitStable(GroupType.CLASSIC);
    }

    @Test
    @DisplayName("stays classic if its assignor sends data of its own")
    void keepsItsAssignor() throws Exception {
        start(classic(NotingAssignor.class), null);
        awaitStable(GroupType.CLASSIC);

        start(NEW, null);
        var rejected = members.remove(1);
        assertThatThrownBy(() -> rejected.poll(PATIENCE)).isInstanceOf(GroupIdNotFoundException.class)
                .hasMessageContaining("assignor");
        rejected.close(CloseOptions.timeout(Duration.ZERO));
        awaitStable(GroupType.CLASSIC);
    }

    // ---- scenario ----

    private static Map<String, Object> classic(Class<?> assignor) {
        return Map.of("group.protocol", "classic", "heartbeat.interval.ms", 50,
                "partition.assignment.strategy", assignor.getName());
    }

    private void start(Map<String, Object> protocol, String instanceIdOrNull) {
        var settings = new HashMap<>(protocol);
        settings.putAll(Map.of("group.id", topic, "enable.auto.commit", false, "fetch.max.wait.ms", 20,
                "auto.offset.reset", "earliest", "metadata.recovery.strategy", "none"));
        settings.compute("group.instance.id", (name, none) -> instanceIdOrNull);
        var member = clients.consumer(settings);
        member.subscribe(List.of(topic));
        members.add(member);
    }

    private void restartOldest(Map<String, Object> protocol, String instanceIdOrNull) {
        members.remove(0).close();
        start(protocol, instanceIdOrNull);
    }

    private void remove(String instanceId) throws Exception {
        var options = new RemoveMembersFromConsumerGroupOptions(List.of(new MemberToRemove(instanceId)));
        clients.admin().removeMembersFromConsumerGroup(topic, options).all().get();
    }

    /** Polls until the members have equal shares. Fails if two of them ever have the same partition. */
    private void awaitStable(GroupType type) {
        await().pollInSameThread().pollInterval(Duration.ofMillis(1)).atMost(PATIENCE).until(() -> {
            members.forEach(member -> member.poll(Duration.ofMillis(5)));
            assertThat(members.stream().flatMap(member -> member.assignment().stream())).doesNotHaveDuplicates();
            if (members.stream().anyMatch(member -> member.assignment().size() != PARTITIONS / members.size())) {
                return false;
            }
            var group = described();
            return group.type() == type && group.groupState() == GroupState.STABLE && group.members().size() == members.size();
        });
    }

    private ConsumerGroupDescription described() throws Exception {
        return clients.admin().describeConsumerGroups(List.of(topic)).all().get().get(topic);
    }
}
