package ownbroker.checks.lab35;

import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.outside.Brokers;
import brokerfromscratch.testkit.outside.Caller;
import brokerfromscratch.testkit.outside.OnBrokers;
import java.time.Duration;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import ownbroker.checks.Member;

@Step(2)
@OnBrokers(1)
@DisplayName("Lab 35, step 2: A group with a member that has died")
class SilenceCheck {
    @Test
    @DisplayName("removes it after its session timeout, and keeps the one that sends heartbeats")
    void expires(Brokers brokers, Caller caller) {
        var patient = new Member(caller, "billing", "patient").alone();
        var dead = new Member(caller, "monitor", "dead").withSessionTimeout(4_000);
        var alive = new Member(caller, "monitor", "alive").withSessionTimeout(3_000).alone();
        alive.joinedBy(dead);
        brokers.letExpire(dead.joined().memberId());
        brokers.note("one member has a session timeout of 3 s, and sends heartbeats; the other has 4 s, and is silent");

        alive.awaitRebalance("A member that is silent for its session timeout is removed. Each heartbeat begins a new session.");

        caller.expect("the number of members",
            alive.join("The dead member was removed, so nobody is missing.").members().size(), 1,
            "The dead member is not a part of the new generation.");
        dead.expectHeartbeat(Errors.UNKNOWN_MEMBER_ID, "It was removed, and must join as a new member.");
        patient.expectHeartbeat(Errors.NONE, "It was silent, too, but its JoinGroup has a session timeout of two minutes.");
    }

    @Test
    @DisplayName("does not wait for it forever in a rebalance, and does not remove the one that waits")
    void duringRebalance(Brokers brokers, Caller caller) {
        var dead = new Member(caller, "monitor", "dead").withSessionTimeout(4_000);
        var waiting = new Member(caller, "monitor", "waiting").withSessionTimeout(2_000);
        var join = brokers.withoutDelay(() -> {
            dead.alone();
            brokers.note(
                "the first member is silent, with a session timeout of 4 s; the second one has 2 s, and waits in JoinGroup");
            return waiting.sendJoin();
        });

        var joined = waiting.finishJoin(join, "The silent member must be removed by a timer, because no request comes meanwhile. "
            + "The other one stays, because its heartbeats can't reach you while you hold its JoinGroup.");

        caller.expect("the number of members", joined.members().size(), 1,
            "The dead member is not a part of the new generation.");
        brokers.observeFor(Duration.ofMillis(300));
        waiting.expectHeartbeat(Errors.NONE, "It has waited for longer than its session timeout. Its session begins again when "
            + "you send the response.");
    }

    @Test
    @DisplayName("does not wait forever for the plan of a dead leader, and does not remove the one that waits for it")
    void deadLeader(Brokers brokers, Caller caller) {
        var second = new Member(caller, "monitor", "second").withSessionTimeout(2_000);
        var first = new Member(caller, "monitor", "first").withSessionTimeout(4_000).alone();
        var join = second.sendJoin();
        first.awaitRebalance("A second member has sent JoinGroup.");
        first.meet(second, join);
        var follower = first.isLeader() ? second : first;
        brokers.note("the leader never sends its plan; the first member has a session timeout of 4 s, and the second one 2 s");

        var why = "The silent leader is removed, and that begins a rebalance. The other member stays, because its heartbeats "
            + "can't reach you while you hold its SyncGroup.";
        caller.expectError("the error for the SyncGroup that has waited", caller.answerTo(follower.sendSync(), why),
            Errors.REBALANCE_IN_PROGRESS, why);

        caller.expect("the number of members", follower.join(why).members().size(), 1, why);
    }

    @Test
    @DisplayName("does not wait longer than the rebalance timeout for a member that does not join again")
    void late(Brokers brokers, Caller caller) {
        var stuck = new Member(caller, "monitor", "stuck").withRebalanceTimeout(1_500).alone();
        var waiting = new Member(caller, "monitor", "waiting").withRebalanceTimeout(1_500);
        brokers.note("both members have a rebalance timeout of 1.5 s, and a session timeout of two minutes");

        var why = "A consumer whose program hangs still sends heartbeats, but never joins. After the rebalance timeout in its "
            + "JoinGroup, go on without it.";
        var join = waiting.sendJoin();
        caller.askUntil(stuck.heartbeatRequest(), answer -> answer.error() == Errors.UNKNOWN_MEMBER_ID, "UNKNOWN_MEMBER_ID", why);
        var joined = waiting.finishJoin(join, why);

        caller.expect("the number of members", joined.members().size(), 1,
            "The late member is not a part of the new generation.");
    }
}
