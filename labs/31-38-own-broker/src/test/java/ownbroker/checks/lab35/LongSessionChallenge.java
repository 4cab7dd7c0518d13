package ownbroker.checks.lab35;

import brokerfromscratch.testkit.outside.Brokers;
import brokerfromscratch.testkit.outside.Caller;
import brokerfromscratch.testkit.outside.OnBrokers;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import ownbroker.checks.Member;
import ownbroker.checks.Topic;

/** Only {@code ./lab check 35 --challenge} runs these checks. */
@OnBrokers(1)
@DisplayName("Lab 35, the challenge: A broker that refuses an endless session")
class LongSessionChallenge {
    private static final int LIMIT_MS = 30 * 60 * 1_000;

    @Test
    @DisplayName("refuses a new member that asks for more than 30 minutes, without disturbing the group")
    void newMember(Brokers brokers, Caller caller) {
        Topic.create(brokers, caller, "readings", 1);
        var anna = new Member(caller, "monitors", "anna").alone();

        expectRefusal(caller, new Member(caller, "monitors", "ben"));

        anna.expectHeartbeat(Errors.NONE, "Ben keeps trying, and each of his attempts would stop the whole group.");
    }

    @Test
    @DisplayName("accepts exactly 30 minutes, but no more when that member joins again")
    void knownMember(Brokers brokers, Caller caller) {
        Topic.create(brokers, caller, "readings", 1);
        var anna = new Member(caller, "monitors", "anna").withSessionTimeout(LIMIT_MS).withRebalanceTimeout(2 * LIMIT_MS);
        anna.finishJoin(anna.sendJoin(), "A session may last 30 minutes, and the rebalance timeout has no limit.");
        anna.finishSync(anna.sendSync());

        expectRefusal(caller, anna);
    }

    private static void expectRefusal(Caller caller, Member member) {
        var why = "If this consumer crashed, nobody would read its partitions for more than half an hour.";
        caller.expectError("the error for a session of 30 minutes and 1 ms",
            caller.answerTo(member.withSessionTimeout(LIMIT_MS + 1).sendJoin(), "Refuse it immediately. " + why),
            Errors.INVALID_SESSION_TIMEOUT, why);
    }
}
