package ownbroker.checks.lab37;

import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.outside.Brokers;
import brokerfromscratch.testkit.outside.Caller;
import brokerfromscratch.testkit.outside.OnBrokers;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import ownbroker.checks.Requests;
import ownbroker.checks.Topic;

@Step(2)
@OnBrokers(value = 3, needsSteadyLeader = true)
@DisplayName("Lab 37, step 2: A node that is not the leader")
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
        caller.expectError("the error for a ListOffsets to a follower",
            caller.askNode(follower, Requests.listOffsets("readings", 0, ListOffsetsRequest.LATEST_TIMESTAMP)),
            Errors.NOT_LEADER_OR_FOLLOWER, "A follower can be behind, so only the leader knows the end of a partition.");

        var coordinator = readings.coordinator("monitor");
        var other = brokers.othersThan(coordinator).get(0);
        for (var request : ofGroup()) {
            caller.expectError("the error of a node that is not the coordinator", caller.askNode(other, request),
                Errors.NOT_COORDINATOR, "With this error, a consumer sends FindCoordinator again.");
        }
        expectProducerIds(caller);
    }

    @Test
    @DisplayName("refuses to create a topic, unless all nodes get it")
    void createsNothingAlone(Brokers brokers, Caller caller) {
        Topic.create(brokers, caller, "readings", 1);

        for (var node : brokers.awake()) {
            var topic = new Topic(brokers, caller, "asked-at-" + node);
            var answer = caller.askNode(node, Requests.createTopic(topic.name(), 1));
            caller.expect("the error for a CreateTopics to broker " + node, answer.error(),
                answer.error() != Errors.NOT_LEADER_OR_FOLLOWER && answer.error() != Errors.NOT_COORDINATOR,
                "NOT_CONTROLLER", "Only with this error does an Admin look for the controller again.");
            if (answer.error() == Errors.NONE) {
                brokers.awake().forEach(each -> topic.awaitAt(each,
                    "Broker " + node + " has accepted this topic. Only the leader may; a follower answers NOT_CONTROLLER."));
            }
        }
    }

    private static List<ApiMessage> ofGroup() {
        var join = new JoinGroupRequestData().setGroupId("monitor").setMemberId("").setProtocolType("consumer")
            .setSessionTimeoutMs(6_000).setRebalanceTimeoutMs(6_000);
        join.protocols().add(new JoinGroupRequestData.JoinGroupRequestProtocol().setName("range"));
        return List.of(Requests.commit("monitor", "readings", 0, 0), Requests.committed("monitor", "readings", 0), join,
            new SyncGroupRequestData().setGroupId("monitor").setMemberId("somebody").setGenerationId(1),
            new HeartbeatRequestData().setGroupId("monitor").setMemberId("somebody").setGenerationId(1),
            new LeaveGroupRequestData().setGroupId("monitor").setMemberId("somebody"));
    }

    private static void expectProducerIds(Caller caller) {
        var givenBy = new HashMap<Long, Integer>();
        for (var node : List.of(1, 1, 1, 2, 2, 2, 3, 3, 3)) {
            var id = caller.askUntil(node, Requests.initProducerId(), answer -> answer.error() == Errors.NONE, "a producer id",
                    "A producer sends InitProducerId to any node, and after an error it may well ask the same one again.")
                .response(InitProducerIdResponseData.class).producerId();
            var earlier = givenBy.put(id, node);
            caller.expect("the producer id from broker " + node, id + ", as before from broker " + earlier, earlier == null,
                "a new one", "Of two producers with one id, the second one's batches are taken for repeats, and are not stored.");
        }
    }
}
