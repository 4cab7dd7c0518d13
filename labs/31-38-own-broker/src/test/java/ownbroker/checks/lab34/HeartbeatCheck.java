package ownbroker.checks.lab34;

import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.outside.Caller;
import brokerfromscratch.testkit.outside.OnBrokers;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import ownbroker.checks.Member;

@Step(3)
@OnBrokers(1)
@DisplayName("A broker with a group of one")
class HeartbeatCheck {
    @Test
    @DisplayName("knows its member until that leaves, and keeps groups apart")
    void member(Caller caller) {
        var first = new Member(caller, "monitor", "first").alone();
        var billing = new Member(caller, "billing", "other").alone();
        first.expectHeartbeat(Errors.NONE, "It is the member of monitor. The other member belongs to another group.");
        caller.expectError("the error for a member id that you have not given out",
            caller.ask(first.heartbeatRequest().setMemberId("stranger")), Errors.UNKNOWN_MEMBER_ID,
            "With this error, a consumer joins again. It needs that after your restart, if you keep members only in memory.");

        first.leave();

        first.expectHeartbeat(Errors.UNKNOWN_MEMBER_ID, "It has left.");
        billing.expectHeartbeat(Errors.NONE, "Nothing has happened in its group.");
        var second = new Member(caller, "monitor", "second").alone();
        caller.expect("the id of the next member", second.joined().memberId(),
            !second.joined().memberId().equals(first.joined().memberId()), "a new one", "An id is never used again.");
    }
}
