package ownbroker.checks.lab33;

import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.outside.Brokers;
import brokerfromscratch.testkit.outside.Caller;
import brokerfromscratch.testkit.outside.OnBrokers;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import ownbroker.checks.Requests;
import ownbroker.checks.Topic;

@Step(3)
@OnBrokers(1)
@DisplayName("A broker that gets a batch again")
class RetryCheck {
    @Test
    @DisplayName("answers with the offset of the first time, and refuses a batch after a gap")
    void repeats(Brokers brokers, Caller caller) {
        var readings = Topic.create(brokers, caller, "readings", 2);
        var ship = readings.newProducerId();
        var other = readings.newProducerId();
        readings.write(0, Requests.batch(ship, 0, "a", "b"));
        for (int sequence = 2; sequence < 6; sequence++) {
            readings.write(0, Requests.batch(ship, sequence, "c"));
        }

        expectStored(caller, "the last batch, sent again", Requests.batch(ship, 5, "c"), 5,
            "The producer has not got the first response. It gets the same one again, and nothing is stored.");
        expectStored(caller, "the oldest of five batches, sent again", Requests.batch(ship, 0, "a", "b"), 0,
            "A producer can wait for five responses at a time, so it can repeat each of its last five batches.");
        expectStored(caller, "sequence 0 of another producer", Requests.batch(other, 0, "d", "e"), 6,
            "Each producer has an id of its own, and counts by itself.");
        readings.write(1, Requests.batch(ship, 0, "f", "g"));
        caller.expect("the records of readings-1", readings.read(1), List.of("f", "g"),
            "A producer counts in each partition from 0.");
        caller.expectError("the error for sequence 8, when 6 is the next one",
            caller.ask(Requests.produce("readings", 0, Requests.batch(ship, 8, "h"))), Errors.OUT_OF_ORDER_SEQUENCE_NUMBER,
            "The batches before it have failed, and will be sent again. If you store this one, the order is wrong.");
    }

    @Test
    @DisplayName("recognises it after a restart, too, and takes no new producer for an old one")
    void afterRestart(Brokers brokers, Caller caller) {
        var readings = Topic.create(brokers, caller, "readings", 1);
        var before = readings.newProducerId();
        readings.write(0, Requests.batch(before, 0, "a"));

        brokers.restartAll();

        expectStored(caller, "the batch, sent again", Requests.batch(before, 0, "a"), 0,
            "A kill is the usual reason for a lost response. The stored batches have all that you need to know the sequences.");
        var after = readings.newProducerId();
        caller.expect("the id of a new producer", after, after != before, "one that no producer had before the restart",
            "Its first batches would be taken for repeats: acknowledged, and not stored.");
    }

    private static void expectStored(Caller caller, String what, MemoryRecords batch, long offset, String why) {
        caller.expect("the result for " + what, caller.ask(Requests.produce("readings", 0, batch)).responseInWords(),
            "readings-0: stored at " + offset, why);
    }
}
