package ownbroker.checks.lab37;

import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.outside.Brokers;
import brokerfromscratch.testkit.outside.Caller;
import brokerfromscratch.testkit.outside.Ledger;
import brokerfromscratch.testkit.outside.OnBrokers;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import ownbroker.checks.Requests;
import ownbroker.checks.Topic;

@Step(3)
@OnBrokers(value = 3, needsSteadyLeader = true)
@DisplayName("Lab 37, step 3: A leader")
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
        var end = caller.tryNode(leader, Requests.listOffsets("readings", 0, ListOffsetsRequest.LATEST_TIMESTAMP),
            Duration.ofSeconds(2)).filter(answer -> answer.error() == Errors.NONE);

        caller.expectNoSuccess("the answer to a Produce while both followers are dead", alone, Duration.ofSeconds(2),
            "If the leader fails now, the others elect one of them, and this record is lost.");
        read.ifPresent(answer -> {
            var values = Topic.valuesIn(answer.response(FetchResponseData.class));
            caller.expectOf(answer, "the records that a consumer gets meanwhile", values, values.isEmpty(), List.of(),
                "A consumer may read only what is committed.");
        });
        end.ifPresent(answer -> {
            var offset = Topic.offsetIn(answer.response(ListOffsetsResponseData.class));
            caller.expectOf(answer, "the end of the partition in ListOffsets meanwhile", offset, offset <= 10, 10,
                "A consumer that begins at the end would skip the record that another leader stores at offset 10.");
        });
    }

    @Test
    @DisplayName("acknowledges no commit of an offset without a follower, and no new topic")
    void otherChanges(Brokers brokers, Caller caller) {
        var readings = Topic.create(brokers, caller, "readings", 1);
        readings.commit("monitor", 0, 1);
        var coordinator = readings.coordinator("monitor");

        brokers.othersThan(coordinator).forEach(brokers::kill);
        var commit = caller.send(coordinator, Requests.commit("monitor", "readings", 0, 2));
        var create = caller.send(coordinator, Requests.createTopic("alarms", 1));

        var why = "Each change waits for a majority, like a record. If this node fails now, its successor does not know of it.";
        caller.expectNoSuccess("the answer to an OffsetCommit while both followers are dead", commit, Duration.ofSeconds(1), why);
        caller.expectNoSuccess("the answer to a CreateTopics while both followers are dead", create, Duration.ofSeconds(1), why);
        caller.tryNode(coordinator, Requests.committed("monitor", "readings", 0), Duration.ofSeconds(1))
            .ifPresent(answer -> caller.expect("the offset in OffsetFetch meanwhile", 2, !Topic.committedIn(answer).contains(2L),
                "1, or an error", "A client may see only what is committed."));
    }
}
