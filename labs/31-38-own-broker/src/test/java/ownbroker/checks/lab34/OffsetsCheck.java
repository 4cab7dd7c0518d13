package ownbroker.checks.lab34;

import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.outside.Brokers;
import brokerfromscratch.testkit.outside.Caller;
import brokerfromscratch.testkit.outside.OnBrokers;
import java.util.List;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import ownbroker.checks.Offered;
import ownbroker.checks.Topic;

@Step(1)
@OnBrokers(1)
@DisplayName("A broker that keeps the offsets of groups")
class OffsetsCheck {
    @Test
    @DisplayName("returns the last commit of each group and partition, also after a kill")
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
}
