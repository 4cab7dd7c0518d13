package ownbroker.checks.lab31;

import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.outside.Brokers;
import brokerfromscratch.testkit.outside.Caller;
import brokerfromscratch.testkit.outside.OnBrokers;
import java.util.List;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import ownbroker.checks.Requests;
import ownbroker.checks.Topic;

@Step(3)
@OnBrokers(1)
@DisplayName("A broker that creates topics")
class CreateCheck {
    @Test
    @DisplayName("lists them with their partitions, and leads each one")
    void created(Brokers brokers, Caller caller) {
        var readings = Topic.create(brokers, caller, "readings", 3);
        caller.expect("the leaders of the partitions of readings", readings.awaitAt(1, ""), List.of(1, 1, 1),
            "The topic was created with three partitions.");
        var alarms = Topic.create(brokers, caller, "alarms", -1);
        caller.expect("the leaders of the partitions of alarms", alarms.awaitAt(1, ""), List.of(1),
            "With -1 partitions, the broker decides, and Kafka's default is one.");

        var all = caller.succeed(Requests.metadata().setTopics(null), MetadataResponseData.class).topics();
        caller.expect("all topics, with the numbers of their partitions", all.stream().map(topic -> topic.name() + " "
            + topic.partitions().stream().map(partition -> partition.partitionIndex()).sorted().toList()).sorted().toList(),
            List.of("alarms [0]", "readings [0, 1, 2]"), "If the list of topics in the request is null, it asks for all.");
        caller.expect("the number of topics in the response to an empty list",
            caller.succeed(Requests.metadata(), MetadataResponseData.class).topics().size(), 0,
            "An empty list asks for the brokers alone. Only null means all topics.");
    }

    @Test
    @DisplayName("refuses each wrong topic of a request, and creates the others")
    void refused(Brokers brokers, Caller caller) {
        var readings = Topic.create(brokers, caller, "readings", 3);
        var request = Requests.createTopic("readings", 5);
        Requests.andTopic(Requests.andTopic(Requests.andTopic(request, "empty", 0), "../up", 1), "alarms", 2);

        var results = caller.ask(request).response(CreateTopicsResponseData.class).topics();

        caller.expect("the result for each topic",
            results.stream().map(topic -> topic.name() + " " + Errors.forCode(topic.errorCode())).sorted().toList(),
            List.of("../up INVALID_TOPIC_EXCEPTION", "alarms NONE", "empty INVALID_PARTITIONS", "readings TOPIC_ALREADY_EXISTS"),
            "Each topic succeeds or fails alone. A name has only letters, digits, dots, underscores and hyphens.");
        caller.expect("the number of partitions of readings", readings.awaitAt(1, "").size(), 3,
            "A refused request changes nothing.");
    }
}
