package brokerfromscratch.checks.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.checks.TransactionRequests;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import minibroker.simulator.Simulation;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData.MemberIdentity;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
@DisplayName("The log of a coordinator")
class CoordinatorEventsCheck {
    private static final int AFTER_ALL_TIMEOUTS_MS = 70_000;

    private final SoleBroker broker = new SoleBroker(new Simulation(1));
    private final List<String> lines = new ArrayList<>();                      // without clients and the random parts of ids
    private final BrokerLines log = new BrokerLines(List.of("minibroker.group.CoordinatorEvents"),
            line -> lines.add(line.replaceAll("(-[\\w-]{22})? \\(client \\S+ at \\S+\\)", "")));

    @BeforeEach
    void givenACoordinator() {
        broker.start();
        broker.ask(3, TransactionRequests.of("g").find(CoordinatorType.GROUP));
    }

    @AfterEach
    void stopListening() {
        log.close();
    }

    @Test
    @DisplayName("explains each rebalance of a classic group, and has none for a static member that restarts")
    void classicGroup() {
        sync(join("", null));
        var restarted = join("", null);
        sync(join(restarted.memberId(), "more partitions"));
        broker.simulation.runFor(AFTER_ALL_TIMEOUTS_MS);

        assertThat(lines).containsExactly("group g: rebalances, because member a has joined",
                "group g: is stable in generation 1, with 1 member",
                "group g: member a has joined without a rebalance",
                "group g: rebalances, because member a has joined again; its reason: more partitions",
                "group g: is stable in generation 2, with 1 member",
                "group g: rebalances, because member a is removed: its session has timed out",
                "group g: is empty in generation 3");
    }

    @Test
    @DisplayName("distinguishes a classic member that leaves from one that is too slow")
    void leavesOrHangs() {
        var leaving = new MemberIdentity().setMemberId(join("", null).memberId()).setReason("poll\ntimeout");
        broker.ask(5, new LeaveGroupRequestData().setGroupId("g").setMembers(List.of(leaving)));
        join("", null);
        broker.simulation.runFor(AFTER_ALL_TIMEOUTS_MS);

        assertThat(lines).containsSubsequence("group g: rebalances, because member a has left; its reason: poll?timeout",
                "group g: rebalances, because member a is removed: it has not followed a rebalance in time");
    }

    @Test
    @DisplayName("explains each epoch of a consumer group")
    void consumerGroup() {
        explainsEpochs("group g", CoordinatorEventsCheck::consumer);
    }

    @Test
    @DisplayName("explains each epoch of a share group")
    void shareGroup() {
        explainsEpochs("share group g", (group, member, epoch, topic) -> new ShareGroupHeartbeatRequestData()
                .setGroupId(group).setMemberId(member).setMemberEpoch(epoch).setSubscribedTopicNames(List.of(topic)));
    }

    private void explainsEpochs(String subject, Heartbeats heartbeats) {
        broker.ask(1, heartbeats.of("g", "a", 0, "alarms"));
        broker.ask(1, heartbeats.of("g", "a", 2, "alarms"));
        broker.ask(1, heartbeats.of("g", "a", 2, "readings"));
        broker.createTopic("delete", 1_000);
        broker.ask(1, heartbeats.of("g", "a", 3, "readings"));
        broker.ask(1, heartbeats.of("g", "b", 0, "readings"));
        broker.ask(1, heartbeats.of("g", "b", -1, "readings"));
        broker.simulation.runFor(AFTER_ALL_TIMEOUTS_MS);

        assertThat(lines).containsExactly(subject + ": rebalances in epoch 2, because member a has joined",
                subject + ": rebalances in epoch 3, because member a has changed its subscription",
                subject + ": rebalances in epoch 4, because the subscribed topics or their partitions have changed",
                subject + ": rebalances in epoch 5, because member b has joined",
                subject + ": rebalances in epoch 6, because member b has left",
                subject + ": rebalances in epoch 7, because member a is removed: its session has timed out");
    }

    @Test
    @DisplayName("names a transaction that has timed out")
    void transaction() {
        broker.createTopic("delete", 1_000);
        var fresh = TransactionRequests.of("billing");
        broker.ask(3, fresh.find(CoordinatorType.TRANSACTION));
        broker.ask(3, fresh.after(broker.ask(5, fresh.init(1_000))).add(SoleBroker.PARTITION, 3));
        broker.simulation.runFor(AFTER_ALL_TIMEOUTS_MS);

        assertThat(lines).singleElement().asString().matches("transaction billing: is aborted, because it has timed out after "
                + "\\d+ ms \\(transaction.timeout.ms=1000, producer id 0, epoch 0\\)");
    }

    @Test
    @DisplayName("summarises a thousand members, and still has the lines of a small group")
    void largeGroup() {
        IntStream.range(0, 1_000).forEach(i -> broker.ask(1, consumer("large", "m" + i, 0, "readings")));
        broker.ask(1, consumer("small", "a", 0, "readings"));
        broker.simulation.runFor(AFTER_ALL_TIMEOUTS_MS);

        assertThat(lines).hasSizeLessThan(100).filteredOn(line -> line.matches("group small.*(joined|timed out)")).hasSize(2);
        assertThat(eventsInLines()).isEqualTo(2 * 1_001);
    }

    @Test
    @DisplayName("summarises a thousand groups")
    void manyGroups() {
        IntStream.range(0, 1_000).forEach(i -> broker.ask(1, consumer("g" + i, "a", 0, "readings")));
        broker.simulation.runFor(10_000);

        assertThat(lines).hasSizeLessThan(500);
        assertThat(eventsInLines()).isEqualTo(1_000);
    }

    @Test
    @DisplayName("keeps the names that a client has chosen on one short line")
    void oneLine() {
        broker.ask(1, consumer("g\r\nh\u2028i", "a\n" + "b".repeat(5_000), 0, "readings"));

        assertThat(lines).singleElement().asString().hasSizeLessThan(500)
                .matches("group g\\?\\?h\\?i: .* member a\\?b+\\.{3} has joined");
    }

    private int eventsInLines() {
        return lines.stream().map(line -> line.endsWith("left out)") ? line.replaceAll(".*the last of (\\d+).*", "$1") : "1")
                .mapToInt(Integer::parseInt).sum();
    }

    private JoinGroupResponseData join(String memberId, String reason) {
        var request = new JoinGroupRequestData().setGroupId("g").setMemberId(memberId).setGroupInstanceId("a").setReason(reason)
                .setProtocolType("consumer").setSessionTimeoutMs(30_000).setRebalanceTimeoutMs(10_000);
        request.protocols().add(new JoinGroupRequestProtocol().setName("range"));
        return (JoinGroupResponseData) broker.ask(9, request).data();
    }

    private void sync(JoinGroupResponseData joined) {
        broker.ask(3, new SyncGroupRequestData().setGroupId("g").setMemberId(joined.memberId())
                .setGenerationId(joined.generationId()));
    }

    private static ApiMessage consumer(String group, String member, int epoch, String topic) {
        return new ConsumerGroupHeartbeatRequestData().setGroupId(group).setMemberId(member).setMemberEpoch(epoch)
                .setSubscribedTopicNames(List.of(topic)).setRebalanceTimeoutMs(10_000).setTopicPartitions(List.of());
    }

    private interface Heartbeats {
        ApiMessage of(String group, String member, int epoch, String topic);
    }
}
