package ownbroker.checks.lab37;

import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.outside.Brokers;
import brokerfromscratch.testkit.outside.Caller;
import brokerfromscratch.testkit.outside.Ledger;
import brokerfromscratch.testkit.outside.OnBrokers;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.common.message.FetchResponseData;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import ownbroker.checks.Requests;
import ownbroker.checks.Topic;

@Step(3)
@OnBrokers(3)
@DisplayName("A leader")
class MajorityCheck {
    @Test
    @DisplayName("acknowledges a record when one follower has it, but not before")
    void majority(Brokers brokers, Caller caller) {
        var readings = Topic.create(brokers, caller, "readings", 1);
        var ledger = new Ledger(brokers, "readings", 1);
        ledger.write(5, "All three nodes run.");
        var leader = readings.leader();
        brokers.kill(brokers.othersThan(leader).get(0));
        ledger.write(5, "The leader and one follower are a majority.");

        brokers.kill(brokers.othersThan(leader).get(1));
        var alone = caller.send(leader, Requests.produce("readings", 0, Requests.batch("only on the leader")));
        var read = caller.tryNode(leader, Requests.fetch("readings", 10, Requests.NO_LIMIT, 0).setMaxWaitMs(500),
            Duration.ofSeconds(2));

        caller.expectNoSuccess("the answer to a Produce while both followers are dead", alone, Duration.ofSeconds(2),
            "If the leader fails now, the others elect one of them, and this record is lost.");
        caller.expect("the records that a consumer gets meanwhile",
            read.map(answer -> Topic.valuesIn(answer.response(FetchResponseData.class))).orElse(List.of()), List.of(),
            "A consumer may read only what is committed.");
    }
}
