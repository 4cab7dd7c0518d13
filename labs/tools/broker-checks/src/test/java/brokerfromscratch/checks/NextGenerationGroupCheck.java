package brokerfromscratch.checks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import brokerfromscratch.testkit.Clients;
import brokerfromscratch.testkit.Cluster;
import brokerfromscratch.testkit.ClusterTest;
import brokerfromscratch.testkit.PublicProtocol;
import brokerfromscratch.testkit.RawConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.SubscriptionPattern;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.GroupNotEmptyException;
import org.apache.kafka.common.errors.GroupSubscribedToTopicException;
import org.apache.kafka.common.errors.InconsistentGroupProtocolException;
import org.apache.kafka.common.errors.UnreleasedInstanceIdException;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

@PublicProtocol
@ClusterTest(settings = {"group.consumer.heartbeat.interval.ms=50", "group.consumer.min.heartbeat.interval.ms=50",
    "group.consumer.assignment.interval.ms=0", "group.consumer.migration.policy=disabled", "group.initial.rebalance.delay.ms=0",
    "offsets.topic.num.partitions=2"})
@DisplayName("A group with group.protocol=consumer")
class NextGenerationGroupCheck {
    static final List<ApiKeys> APIS = List.of(ApiKeys.CONSUMER_GROUP_HEARTBEAT, ApiKeys.CONSUMER_GROUP_DESCRIBE);

    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Map<String, Object> CLASSIC = Map.of("group.protocol", "classic");

    private Clients clients;
    private String topic;                 // of this test, and its group has the same name
    private TopicPartition first;

    @BeforeEach
    void givenATopic(Clients clients, TestInfo test) throws Exception {
        this.clients = clients;
        this.topic = test.getTestMethod().orElseThrow().getName();
        this.first = new TopicPartition(topic, 0);
        clients.createTopic(topic, 6);
    }

    @Test
    @DisplayName("shares its partitions again when a member comes or leaves, and when the topic grows")
    void sharesPartitions() throws Exception {
        var members = new ArrayList<>(List.of(member(Map.of())));
        awaitShares(members, 6);

        members.add(member(Map.of()));
        awaitShares(members, 3, 3);

        members.add(member(Map.of()));
        awaitShares(members, 2, 2, 2);

        members.remove(0).close();
        awaitShares(members, 3, 3);

        clients.admin().createPartitions(Map.of(topic, NewPartitions.increaseTo(7))).all().get();
        awaitShares(members, 3, 4);
    }

    @Test
    @Tag("long")
    @DisplayName("goes on in the same epoch after the broker was killed")
    void survivesAKill(Cluster cluster) throws Exception {
        var member = member(Map.of("metadata.recovery.strategy", "none"));
        awaitShares(List.of(member), 6);
        var epoch = member.groupMetadata().generationId();

        cluster.kill(cluster.onlyBroker());
        cluster.restart(cluster.onlyBroker());
        member.commitSync(Map.of(first, new OffsetAndMetadata(1)));

        var group = described();
        assertThat(group.groupState()).isEqualTo(GroupState.STABLE);
        assertThat(group.groupEpoch()).contains(epoch);
        assertThat(group.members()).singleElement().returns(member.assignment(), each -> each.assignment().topicPartitions());
    }

    @Test
    @Tag("long")
    @DisplayName("keeps the partitions of a static member for its next process, and rejects a second one")
    void keepsStaticMembers() throws Exception {
        var a = member(Map.of("group.instance.id", "a"));
        awaitShares(List.of(a), 6);
        var b = member(Map.of("group.instance.id", "b"));
        awaitShares(List.of(a, b), 3, 3);
        var partitions = Set.copyOf(a.assignment());
        var epoch = described().groupEpoch();

        assertRejected(member(Map.of("group.instance.id", "a")), UnreleasedInstanceIdException.class, "instance");
        a.close();
        var again = member(Map.of("group.instance.id", "a"));
        awaitShares(List.of(again, b), 3, 3);

        assertThat(again.assignment()).isEqualTo(partitions);
        assertThat(described().groupEpoch()).isEqualTo(epoch);
    }

    @Test
    @Tag("long")
    @DisplayName("reads the topics that a regular expression selects, also those that are created or deleted later")
    void followsARegularExpression() throws Exception {
        var member = clients.consumer(settings(Map.of()));
        member.subscribe(new SubscriptionPattern(topic + "(-.+)?"));
        awaitShares(List.of(member), 6);

        clients.createTopic(topic + "-later", 2);
        awaitShares(List.of(member), 8);

        clients.admin().deleteTopics(List.of(topic)).all().get();
        awaitShares(List.of(member), 2);
    }

    @Test
    @Tag("long")
    @DisplayName("changes its protocol in both directions while it is empty, and keeps its offsets, also after a restart")
    void changesItsProtocol(Cluster cluster) throws Exception {
        var offset = 0;
        for (var type : List.of(GroupType.CLASSIC, GroupType.CONSUMER, GroupType.CLASSIC, GroupType.CONSUMER)) {
            var member = member(type == GroupType.CLASSIC ? CLASSIC : Map.of());
            awaitShares(List.of(member), 6);
            assertThat(member.position(first)).isEqualTo(offset);
            clients.producer().send(new ProducerRecord<>(topic, 0, null, "reading")).get();
            member.commitSync(Map.of(first, new OffsetAndMetadata(++offset)));
            member.close();
            assertThat(listed()).containsExactly(type);
        }

        cluster.restart(cluster.onlyBroker());

        assertThat(committed()).isEqualTo(offset);
        assertThat(listed()).containsExactly(GroupType.CONSUMER);
    }

    @Test
    @Tag("long")
    @DisplayName("rejects a member of the other protocol while it has members, if the broker's policy is disabled")
    void doesNotMixProtocols() {
        var classic = member(CLASSIC);
        awaitShares(List.of(classic), 6);
        assertRejected(member(Map.of()), GroupIdNotFoundException.class, "classic");
        classic.close();

        awaitShares(List.of(member(Map.of())), 6);
        assertRejected(member(CLASSIC), InconsistentGroupProtocolException.class, "protocol");
    }

    @Test
    @Tag("long")
    @DisplayName("takes offsets in a transaction from a member, but not from one that has left")
    void commitsInTransactions() throws Exception {
        var member = member(Map.of());
        awaitShares(List.of(member), 6);
        var metadata = member.groupMetadata();
        var producer = clients.producer(Map.of("transactional.id", topic));
        producer.initTransactions();
        producer.beginTransaction();
        producer.sendOffsetsToTransaction(Map.of(first, new OffsetAndMetadata(7)), metadata);
        producer.commitTransaction();
        await().atMost(PATIENCE).ignoreExceptions().until(() -> committed() == 7);

        member.close();
        producer.beginTransaction();

        assertThatThrownBy(() -> producer.sendOffsetsToTransaction(Map.of(first, new OffsetAndMetadata(8)), metadata))
                .isInstanceOf(CommitFailedException.class);
        producer.abortTransaction();
    }

    @Test
    @Tag("long")
    @DisplayName("and its offsets can be deleted only when its members have left")
    void isDeleted() throws Exception {
        var admin = clients.admin();
        var member = member(Map.of());
        awaitShares(List.of(member), 6);
        member.commitSync(Map.of(first, new OffsetAndMetadata(1)));
        assertThatThrownBy(admin.deleteConsumerGroups(List.of(topic)).all()::get)
                .hasCauseInstanceOf(GroupNotEmptyException.class);
        assertThatThrownBy(admin.deleteConsumerGroupOffsets(topic, Set.of(first)).all()::get)
                .hasCauseInstanceOf(GroupSubscribedToTopicException.class);

        member.close();
        admin.deleteConsumerGroups(List.of(topic)).all().get();

        assertThat(listed()).isEmpty();
        assertThat(admin.listConsumerGroupOffsets(topic).partitionsToOffsetAndMetadata().get()).isEmpty();
    }

    @Test
    @Tag("long")
    @DisplayName("answers the oldest version of its requests, in which the broker chooses the member's id")
    void answersVersion0(Cluster cluster) throws Exception {
        awaitShares(List.of(member(Map.of())), 6);
        try (var connection = RawConnection.to(cluster)) {
            var joined = (ConsumerGroupHeartbeatResponseData) connection.ask(ApiKeys.CONSUMER_GROUP_HEARTBEAT, (short) 0,
                    new ConsumerGroupHeartbeatRequestData().setGroupId(topic).setRebalanceTimeoutMs(60_000)
                            .setSubscribedTopicNames(List.of(topic)).setTopicPartitions(List.of())).data();
            var described = (ConsumerGroupDescribeResponseData) connection.ask(ApiKeys.CONSUMER_GROUP_DESCRIBE, (short) 0,
                    new ConsumerGroupDescribeRequestData().setGroupIds(List.of(topic))).data();

            assertThat(described.groups().get(0).members()).hasSize(2)
                    .anyMatch(member -> member.memberId().equals(joined.memberId()));
        }
    }

    // ---- scenario ----

    private Map<String, Object> settings(Map<String, Object> own) {
        var settings = new HashMap<String, Object>(Map.of("group.id", topic, "group.protocol", "consumer",
                "enable.auto.commit", false, "auto.offset.reset", "earliest", "fetch.max.wait.ms", 20));
        settings.putAll(own);
        return settings;
    }

    private Consumer<String, String> member(Map<String, Object> own) {
        var member = clients.consumer(settings(own));
        member.subscribe(List.of(topic));
        return member;
    }

    /**
     * Polls until the members have shares of these sizes. Fails if two of them ever have the same partition.
     *
     * <p>Add one member at a time. A new consumer may report "no partitions" while it takes its first ones. If another joins just
     * then, the coordinator believes the report, as Kafka's does.
     */
    private static void awaitShares(List<Consumer<String, String>> members, Integer... sizes) {
        await().pollInSameThread().pollInterval(Duration.ofMillis(1)).atMost(PATIENCE).until(() -> {
            members.forEach(member -> member.poll(Duration.ofMillis(5)));
            assertThat(members.stream().flatMap(member -> member.assignment().stream())).doesNotHaveDuplicates();
            return members.stream().map(member -> member.assignment().size()).sorted().toList().equals(List.of(sizes));
        });
    }

    private static void assertRejected(Consumer<String, String> member, Class<? extends Exception> type, String word) {
        assertThatThrownBy(() -> member.poll(PATIENCE)).isInstanceOf(type).hasMessageContaining(word);
        member.close(CloseOptions.timeout(Duration.ZERO));
    }

    private ConsumerGroupDescription described() throws Exception {
        return clients.admin().describeConsumerGroups(List.of(topic)).all().get().get(topic);
    }

    private List<GroupType> listed() throws Exception {
        return clients.admin().listGroups().all().get().stream().filter(group -> group.groupId().equals(topic))
                .map(group -> group.type().orElseThrow()).toList();
    }

    private long committed() throws Exception {
        return clients.admin().listConsumerGroupOffsets(topic).partitionsToOffsetAndMetadata().get().get(first).offset();
    }
}
