package ownbroker.checks.lab35;

import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.outside.Caller;
import brokerfromscratch.testkit.outside.OnBrokers;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import ownbroker.checks.Member;

@Step(1)
@OnBrokers(1)
@DisplayName("A group that a second member joins")
class RebalanceCheck {
    @Test
    @DisplayName("waits until both have joined, and holds each SyncGroup until the plan is there")
    void twoRounds(Caller caller) {
        var first = new Member(caller, "monitor", "first").alone();
        var before = first.joined().generationId();
        var second = new Member(caller, "monitor", "second");
        var join = second.sendJoin();
        caller.expectSilence("the answer to the JoinGroup of the second member", join, Duration.ofMillis(300),
            "The first member still reads all partitions. The new one must wait until that has sent JoinGroup, too.");
        first.awaitRebalance("The first member learns of the rebalance from this error, and then joins again.");
        first.join("Both members have sent JoinGroup, so the rebalance is complete.");
        second.finishJoin(join, "Both members have sent JoinGroup, so both get their responses.");

        var generations = List.of(first.joined().generationId(), second.joined().generationId());
        caller.expect("the generations of the two members", generations,
            generations.get(0) > before && generations.get(0).equals(generations.get(1)), "the same one, above " + before,
            "A rebalance begins one new generation for all.");
        caller.expect("the number of leaders", Stream.of(first, second).filter(Member::isLeader).count(), 1L,
            "One makes the plan.");
        var leader = first.isLeader() ? first : second;
        var follower = first.isLeader() ? second : first;
        caller.expect("the subscriptions that the leader gets", leader.joined().members().stream()
            .map(each -> Utils.utf8(each.metadata())).sorted().toList(), List.of("first", "second"), "It plans for all members.");

        var sync = follower.sendSync();
        caller.expectSilence("the answer to a SyncGroup before the leader's", sync, Duration.ofMillis(300),
            "The plan comes with the leader's SyncGroup. The assignment of the generation before is not valid any more.");
        leader.finishSync(leader.sendSync());
        follower.finishSync(sync);
        first.expectHeartbeat(Errors.NONE, "The rebalance is over.");
    }

    @Test
    @DisplayName("rebalances again when one of them leaves")
    void leaves(Caller caller) {
        var first = new Member(caller, "monitor", "first").alone();
        var second = first.joinedBy(new Member(caller, "monitor", "second"));

        first.leave();

        second.awaitRebalance("The partitions of a member that has left need a new owner.");
        second.join("It is the only member, so it has nobody to wait for.");
        caller.expect("the leader", second.joined().leader(), second.joined().memberId(), "A leader that has left is replaced.");
        second.finishSync(second.sendSync());
    }
}
