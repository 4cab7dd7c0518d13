package ownbroker.checks.lab34;

import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.outside.Brokers;
import brokerfromscratch.testkit.outside.Caller;
import brokerfromscratch.testkit.outside.OnBrokers;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import ownbroker.checks.Offered;
import ownbroker.checks.Requests;
import ownbroker.checks.Topic;

@Step(1)
@OnBrokers(1)
@DisplayName("Lab 34, step 1: A broker that keeps the offsets of groups")
class OffsetsCheck {
    @Test
    @DisplayName("returns the last commit of each group and partition, even after a kill")
    void committed(Brokers brokers, Caller caller) {
        Offered.by(caller).requires("A consumer with a group needs it.", ApiKeys.FIND_COORDINATOR, ApiKeys.OFFSET_COMMIT,
            ApiKeys.OFFSET_FETCH);
        var readings = Topic.create(brokers, caller, "readings", 2);
        var alarms = Topic.create(brokers, caller, "alarms", 1);
        caller.expect("the offset of a group that has never committed", readings.committed("monitor", 0), -1L,
            "With -1, the consumer uses its setting auto.offset.reset. With 0, it reads old records that it does not want.");
        readings.commit("monitor", 0, 7);
        readings.commit("monitor", 1, 3_000_000_000L);
        readings.commit("billing", 0, 9);
        readings.commit("billing", 0, 2);

        for (var when : List.of("", " after a kill")) {
            caller.expect("the offset of monitor in readings-0" + when, readings.committed("monitor", 0), 7L,
                "An offset belongs to a group, a topic and a partition. Like a record, it is in a file before the response.");
            caller.expect("the offset of monitor in readings-1" + when, readings.committed("monitor", 1), 3_000_000_000L,
                "Each partition has its own offset, which is a long.");
            caller.expect("the offset of billing in readings-0" + when, readings.committed("billing", 0), 2L,
                "The last commit counts, not the highest one. A group can go back.");
            caller.expect("the offset of monitor in alarms-0" + when, alarms.committed("monitor", 0), -1L,
                "It has committed nothing in this topic.");
            if (when.isEmpty()) {
                brokers.restartAll();
            }
        }
    }

    @Test
    @DisplayName("takes several topics in one commit, and lists all offsets of a group or refuses that")
    void all(Brokers brokers, Caller caller) {
        var readings = Topic.create(brokers, caller, "readings", 3);
        var alarms = Topic.create(brokers, caller, "alarms", 1);
        readings.commit("monitor-2", 2, 9);
        readings.commit("monitor", 1, 5);
        var both = Stream.of(Requests.commit("monitor", "readings", 0, 7), Requests.commit("monitor", "alarms", 0, 0));
        caller.succeed(Requests.commit("monitor", "readings", 0, 7).setTopics(both.map(each -> each.topics().get(0)).toList()),
            OffsetCommitResponseData.class);
        caller.expect("the offset of monitor in alarms-0", alarms.committed("monitor", 0), 0L,
            "A commit can have several topics, and 0 is an offset like any other.");

        brokers.note("as in Admin.listConsumerGroupOffsets, the list of topics is null: it asks for all offsets of the group");
        var why = "A list of topics that is null asks for everything this group has committed. "
            + "Admin.listConsumerGroupOffsets sends that.";
        var answer = caller.answerTo(caller.send(1, new OffsetFetchRequestData().setGroupId("monitor").setTopics(null)), why);

        var listed = answer.response(OffsetFetchResponseData.class).topics().stream().flatMap(topic -> topic.partitions().stream()
            .filter(each -> each.committedOffset() >= 0)
            .map(each -> topic.name() + "-" + each.partitionIndex() + " at " + each.committedOffset())).sorted().toList();
        var expected = List.of("alarms-0 at 0", "readings-0 at 7", "readings-1 at 5");
        var isRefused = answer.error() != Errors.NONE && !(answer.error().exception() instanceof RetriableException);
        var lacksIndex = listed.equals(List.of("alarms-0 at 0", "readings-0 at 5", "readings-0 at 7"));
        caller.expect("all offsets of monitor", answer.error() == Errors.NONE ? listed : answer.error(),
            isRefused || listed.equals(expected), expected + ", or INVALID_REQUEST",
            lacksIndex ? "Each result must name its partition. Without setPartitionIndex, they all say partition 0." : why);
    }
}
