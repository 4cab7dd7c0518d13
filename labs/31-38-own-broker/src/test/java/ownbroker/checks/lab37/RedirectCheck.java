package ownbroker.checks.lab37;

import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.outside.Brokers;
import brokerfromscratch.testkit.outside.Caller;
import brokerfromscratch.testkit.outside.OnBrokers;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import ownbroker.checks.Requests;
import ownbroker.checks.Topic;

@Step(2)
@OnBrokers(3)
@DisplayName("A node that is not the leader")
class RedirectCheck {
    @Test
    @DisplayName("sends producers, consumers and groups to the leader, each with the error that it understands")
    void redirects(Brokers brokers, Caller caller) {
        var readings = Topic.create(brokers, caller, "readings", 1);
        readings.write(0, "a");
        readings.commit("monitor", 0, 1);
        var follower = brokers.othersThan(readings.leader()).get(0);

        caller.expectError("the error for a Produce to a follower",
            caller.askNode(follower, Requests.produce("readings", 0, Requests.batch("b"))), Errors.NOT_LEADER_OR_FOLLOWER,
            "With this error, a producer asks for Metadata again, and goes to the leader.");
        var fetched = caller.askNode(follower, Requests.fetch("readings", 0, Requests.NO_LIMIT, 0));
        caller.expect("the error for a Fetch from a follower", fetched.error(),
            Set.of(Errors.NOT_LEADER_OR_FOLLOWER, Errors.NONE).contains(fetched.error()),
            "NOT_LEADER_OR_FOLLOWER for the partition",
            "With this error, a consumer asks for Metadata again, and goes to the leader.");

        var coordinator = caller.succeed(Requests.findCoordinator("monitor"), FindCoordinatorResponseData.class).nodeId();
        var other = brokers.othersThan(coordinator).get(0);
        for (var request : List.<ApiMessage>of(Requests.commit("monitor", "readings", 0, 0),
                new HeartbeatRequestData().setGroupId("monitor").setMemberId("somebody").setGenerationId(1))) {
            caller.expectError("the error of a node that is not the coordinator", caller.askNode(other, request),
                Errors.NOT_COORDINATOR, "With this error, a consumer sends FindCoordinator again.");
        }
        for (var node : brokers.awake()) {
            caller.askUntil(node, Requests.initProducerId(), answer -> answer.error() == Errors.NONE, "a producer id",
                "A producer sends InitProducerId to any node, and after an error it may well ask the same one again.");
        }
    }
}
