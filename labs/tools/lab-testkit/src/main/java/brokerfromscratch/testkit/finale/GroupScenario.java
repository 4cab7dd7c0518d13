package brokerfromscratch.testkit.finale;

import static brokerfromscratch.testkit.finale.SimulatedBrokers.PARTITION;
import static brokerfromscratch.testkit.finale.Trials.require;

import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData.SyncGroupRequestAssignment;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FindCoordinatorResponse;

/** A group gets a second member, and loses it again. Its requests are sent one by one, so each response can be judged. */
final class GroupScenario {
    private static final String GROUP = "monitors";
    private static final int SESSION_MS = 10_000;
    private static final int JOIN_VERSION = 3;              // the last one in which a new member needs only one request

    private final SimulatedBrokers brokers = new SimulatedBrokers();
    private final int coordinator = findCoordinator();

    void play(Consumer<String> story) {
        story.accept("A second consumer joins a group, falls silent, and commits when it is too late.");
        var alone = joinAlone("");
        var joining = join("");
        require(!brokers.simulation.runUntil(joining::isDone, 1_000), "It was let in while the first one was still reading.");
        expect(Errors.REBALANCE_IN_PROGRESS, heartbeat(alone), "A heartbeat during the rebalance");
        var first = joined(join(alone.memberId()));
        var second = joined(joining);
        sync(first, second);
        expect(Errors.ILLEGAL_GENERATION, commit(alone), "A commit of the previous generation");
        brokers.simulation.runFor(SESSION_MS * 2 / 3);
        expect(Errors.NONE, heartbeat(first), "A heartbeat in time");
        brokers.simulation.runFor(SESSION_MS * 2 / 3);
        expect(Errors.REBALANCE_IN_PROGRESS, heartbeat(first), "A heartbeat after the end of the other one's session");
        expect(Errors.NONE, commit(joinAlone(first.memberId())), "The commit of the remaining member");
        expect(Errors.UNKNOWN_MEMBER_ID, commit(second), "The late commit");
        story.accept("The group rebalanced twice, and rejected that commit.");
    }

    /** The first request creates the topic of the offsets. */
    private int findCoordinator() {
        var request = new FindCoordinatorRequestData().setKey(GROUP);
        brokers.ask(1, request, 3);
        brokers.simulation.runFor(2_000);
        var response = (FindCoordinatorResponse) brokers.ask(1, request, 3);
        expect(Errors.NONE, response, "FindCoordinator");
        return response.node().id();
    }

    private CompletableFuture<AbstractResponse> join(String memberId) {
        var request = new JoinGroupRequestData().setGroupId(GROUP).setMemberId(memberId).setProtocolType("monitor")
            .setSessionTimeoutMs(SESSION_MS).setRebalanceTimeoutMs(3 * SESSION_MS);
        request.protocols().add(new JoinGroupRequestProtocol().setName("range"));
        return brokers.send(coordinator, request, JOIN_VERSION);
    }

    private JoinGroupResponseData joined(CompletableFuture<AbstractResponse> response) {
        brokers.await(response::isDone, "JoinGroup was not answered");
        expect(Errors.NONE, response.join(), "JoinGroup");
        return (JoinGroupResponseData) response.join().data();
    }

    /** Completes a rebalance. The leader comes first, because the others wait for it. */
    private void sync(JoinGroupResponseData... members) {
        Stream.of(members).sorted(Comparator.comparing(member -> !member.memberId().equals(member.leader()))).forEach(member -> {
            var shares = member.members().stream().map(each -> new SyncGroupRequestAssignment().setMemberId(each.memberId()));
            var request = new SyncGroupRequestData().setGroupId(GROUP).setMemberId(member.memberId())
                .setGenerationId(member.generationId()).setAssignments(shares.toList());
            expect(Errors.NONE, brokers.ask(coordinator, request, 3), "SyncGroup");
        });
    }

    private JoinGroupResponseData joinAlone(String memberId) {
        var member = joined(join(memberId));
        sync(member);
        return member;
    }

    private AbstractResponse heartbeat(JoinGroupResponseData member) {
        return brokers.ask(coordinator, new HeartbeatRequestData().setGroupId(GROUP).setMemberId(member.memberId())
            .setGenerationId(member.generationId()), 4);
    }

    private AbstractResponse commit(JoinGroupResponseData member) {
        var topic = new OffsetCommitRequestTopic().setName(PARTITION.topic())
            .setPartitions(List.of(new OffsetCommitRequestPartition()));
        return brokers.ask(coordinator, new OffsetCommitRequestData().setGroupId(GROUP).setMemberId(member.memberId())
            .setGenerationIdOrMemberEpoch(member.generationId()).setTopics(List.of(topic)), 8);
    }

    private static void expect(Errors expected, AbstractResponse response, String request) {
        var error = response.errorCounts().keySet().iterator().next();
        require(error == expected, "%s was answered with %s instead of %s.", request, error, expected);
    }
}
