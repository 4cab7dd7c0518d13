package ownbroker.checks.lab33;

import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.outside.Brokers;
import brokerfromscratch.testkit.outside.Caller;
import brokerfromscratch.testkit.outside.OnBrokers;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.common.message.FetchResponseData;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import ownbroker.checks.Requests;
import ownbroker.checks.Topic;

@Step(4)
@OnBrokers(1)
@DisplayName("A broker that has nothing new for a consumer")
class WaitingCheck {
    @Test
    @DisplayName("holds the Fetch at no cost, until a record arrives or its time is over")
    void waits(Brokers brokers, Caller caller) {
        var readings = Topic.create(brokers, caller, "readings", 1);
        readings.write(0, "a");
        var waiting = caller.send(1, Requests.fetch("readings", 1, Requests.NO_LIMIT, 0).setMaxWaitMs(600_000));
        caller.expectSilence("the answer to a Fetch that may wait for ten minutes", waiting, Duration.ofMillis(300),
            "If you answer that there is nothing, the consumer asks again immediately, thousands of times in a second.");
        brokers.await("the processor time of your program while a Fetch waits", "almost none", () -> isIdle(brokers),
            () -> "more than a fifth of a core",
            "Do not look again and again. Sleep until a Produce wakes you, or the time is over.");

        caller.answerTo(caller.send(1, Requests.fetch("readings", 1, Requests.NO_LIMIT, 0).setMaxWaitMs(100)),
            "This Fetch may wait for 100 ms, and then gets a response without records. The other one must not block it.");
        caller.answerTo(caller.send(1, Requests.fetch("readings", 9, Requests.NO_LIMIT, 0).setMaxWaitMs(600_000)),
            "This Fetch asks for an offset that does not exist. An error is sent without waiting.");
        readings.write(0, "b");

        var answer = caller.answerTo(waiting, "A record has arrived, so the Fetch that waits for it must be woken.");
        caller.expect("the records for the Fetch that has waited", Topic.valuesIn(answer.response(FetchResponseData.class)),
            List.of("b"), "After the wait, read again.");
    }

    private static boolean isIdle(Brokers brokers) {
        var before = brokers.cpuTime(1);
        brokers.observeFor(Duration.ofMillis(500));
        return brokers.cpuTime(1).minus(before).toMillis() < 100;
    }
}
