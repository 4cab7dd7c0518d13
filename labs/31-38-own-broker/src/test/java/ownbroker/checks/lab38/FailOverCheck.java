package ownbroker.checks.lab38;

import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.outside.Brokers;
import brokerfromscratch.testkit.outside.Caller;
import brokerfromscratch.testkit.outside.OnBrokers;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import ownbroker.checks.Requests;
import ownbroker.checks.Topic;

@Step(1)
@OnBrokers(3)
@DisplayName("A new leader")
class FailOverCheck {
    @Test
    @DisplayName("has all that was acknowledged, without waiting for the next write")
    void takesOver(Brokers brokers, Caller caller) {
        var readings = Topic.create(brokers, caller, "readings", 1);
        var ship = readings.newProducerId();
        readings.commit("monitor", 0, 1);
        readings.write(0, Requests.batch(ship, 0, "a", "b"));

        brokers.restartAll();
        readings.awaitAt(1,
            "After a start, no node knows what is committed, and a leader may count copies only for an entry of its "
            + "own term. So a new leader appends an empty entry.");
        caller.askUntil(Requests.fetch("readings", 0, Requests.NO_LIMIT, 0), answer -> answer.error() == Errors.NONE
            && Topic.valuesIn(answer.response(FetchResponseData.class)).size() == 2, "both records",
            "A new leader serves clients when it has applied all entries of the leaders before it.");
        readings.write(0, Requests.batch(ship, 2, "c"));
        brokers.kill(readings.leader());

        caller.expect("the offset for the last batch, sent again", readings.write(0, Requests.batch(ship, 2, "c")), 2L,
            "The new leader has applied the same requests as the old one, so it knows this sequence number.");
        caller.expect("the committed offset", readings.committed("monitor", 0), 1L,
            "Commits are replicated like records. A leader answers only when it has applied those of the leaders before it.");
    }
}
