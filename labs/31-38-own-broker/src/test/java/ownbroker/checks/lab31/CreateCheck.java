package ownbroker.checks.lab31;

import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.outside.Brokers;
import brokerfromscratch.testkit.outside.Caller;
import brokerfromscratch.testkit.outside.OnBrokers;
import java.util.List;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import ownbroker.checks.Requests;
import ownbroker.checks.Topic;

@Step(3)
@OnBrokers(1)
@DisplayName("Lab 31, step 3: A broker that creates topics")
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

        caller.expect("the response for a topic that exists and one that does not", topicsIn(caller, "absent", "alarms"),
            List.of("absent UNKNOWN_TOPIC_OR_PARTITION", "alarms NONE"),
            "Each topic of the request gets an entry, and no other.");

        var all = caller.succeed(Requests.metadata().setTopics(null), MetadataResponseData.class).topics();
        caller.expect("all topics, with the numbers of their partitions", all.stream().map(topic -> topic.name() + " "
            + topic.partitions().stream().map(partition -> partition.partitionIndex()).sorted().toList()).sorted().toList(),
            List.of("alarms [0]", "readings [0, 1, 2]"), "If the list of topics in the request is null, it asks for all.");
        for (int version : caller.offeredVersions(ApiKeys.METADATA)) {
            caller.expect("the replicas of the partitions of readings, in version " + version,
                caller.ask(Requests.metadata("readings"), version).response(MetadataResponseData.class).topics().stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .map(each -> each.replicaNodes() + ", in sync " + each.isrNodes()).distinct().toList(),
                List.of("[1], in sync [1]"), "A single broker is the only replica of each partition, and it is in sync.");
        }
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
            "Each topic succeeds or fails alone. It needs at least one partition and a name that is not taken. "
                + "A name has only letters, digits, dots, underscores and hyphens.");
        caller.expect("the number of partitions of readings", readings.awaitAt(1, "").size(), 3,
            "A refused request changes nothing.");
        Topic.create(brokers, caller, "Cold_room-7.b", 1);
        for (var name : List.of("cold room", "k\u00fchl", "")) {
            caller.expectError("the error for the name \"" + name + "\"", caller.ask(Requests.createTopic(name, 1)),
                Errors.INVALID_TOPIC_EXCEPTION, "A name has at least one character, and its letters are those of ASCII.");
        }
        caller.expectError("the error for -2 partitions", caller.ask(Requests.createTopic("negative", -2)),
            Errors.INVALID_PARTITIONS, "Of the numbers below 1, only -1 has a meaning.");
        caller.expect("all topics", caller.succeed(Requests.metadata().setTopics(null), MetadataResponseData.class).topics()
            .stream().map(topic -> topic.name()).sorted().toList(), List.of("Cold_room-7.b", "alarms", "readings"),
            "A topic exists if its result had no error, and only then.");
    }

    private static List<String> topicsIn(Caller caller, String... names) {
        return caller.ask(Requests.metadata(names)).response(MetadataResponseData.class).topics().stream()
            .map(topic -> topic.name() + " " + Errors.forCode(topic.errorCode())).sorted().toList();
    }
}
