package brokerfromscratch.proofs;

import brokerfromscratch.brokers.machine.Processes;
import brokerfromscratch.testkit.outside.Caller;
import brokerfromscratch.testkit.outside.OnBrokers;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** This class is in this module because it needs the jar of our small broker. */
@Tag("long")
@OnBrokers(1)
@DisplayName("A check of the small broker")
class LateClientCheck {
    private static final String COMMAND = "own.command";
    private static final int LONG_MS = 120_000;

    private int attempts;

    @BeforeAll
    static void judgeOurBroker() {
        System.setProperty(COMMAND,
            String.join("\n", Processes.java("-jar", "../../../solutions/31-38-own-broker/target/own-broker.jar")));
    }

    @AfterAll
    static void forgetIt() {
        System.clearProperty(COMMAND);
    }

    @Test
    @DisplayName("begins again if its own member has missed its session timeout")
    void beginsAgain(Caller caller) {
        var isLate = ++attempts == 1;
        var member = join(caller, isLate ? 100 : LONG_MS);
        if (isLate) {
            join(caller, LONG_MS);                  // returns when the first member has been removed
        }

        var answer = caller.ask(new HeartbeatRequestData().setGroupId("monitor").setMemberId(member.memberId())
            .setGenerationId(member.generationId()));

        caller.expectError("the error for the heartbeat", answer, Errors.NONE, "Only the first attempt is late.");
    }

    private static JoinGroupResponseData join(Caller caller, int sessionTimeoutMs) {
        var request = new JoinGroupRequestData().setGroupId("monitor").setProtocolType("by-hand")
            .setSessionTimeoutMs(sessionTimeoutMs).setRebalanceTimeoutMs(LONG_MS);
        request.protocols().add(new JoinGroupRequestData.JoinGroupRequestProtocol().setName("range"));
        return caller.succeed(request, JoinGroupResponseData.class);
    }
}
