package ownbroker.checks.lab32;

import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.outside.Brokers;
import brokerfromscratch.testkit.outside.Caller;
import brokerfromscratch.testkit.outside.OnBrokers;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import ownbroker.checks.Requests;
import ownbroker.checks.Topic;

@Step(3)
@OnBrokers(1)
@DisplayName("Lab 32, step 3: A broker whose consumers have little room")
class LimitsCheck {
    private static final String READING = "x".repeat(1_000);

    @Test
    @DisplayName("keeps the limit of a partition and that of the response, except for the first batch")
    void limits(Brokers brokers, Caller caller) {
        var readings = Topic.create(brokers, caller, "readings", 2);
        for (int batch = 0; batch < 4; batch++) {
            readings.write(0, READING);
            readings.write(1, READING);
        }
        brokers.note("each partition has four batches of 1,070 bytes");

        caller.expect("the number of batches with a limit of 2,500 bytes for each of two partitions",
            count(caller, Requests.fetch("readings", 0, 2_500, 0, 1)), 4, "Each partition has a limit: partitionMaxBytes.");
        caller.expect("the number of batches with a limit of 2,500 bytes for the response",
            count(caller, Requests.fetch("readings", 0, Requests.NO_LIMIT, 0, 1).setMaxBytes(2_500)), 2,
            "All partitions together have a limit, too: maxBytes. Only the first batch of the whole response may exceed it.");
        caller.expect("the number of batches with a limit of 100 bytes for each of two partitions",
            count(caller, Requests.fetch("readings", 0, 100, 0, 1)), 1,
            "Only the first batch of the response may be larger than the limits, not the first one of each partition.");
    }

    @Test
    @DisplayName("sends a large first batch even if the partitions before it have nothing")
    void firstWithRecords(Brokers brokers, Caller caller) {
        Topic.create(brokers, caller, "readings", 2).write(1, READING);

        caller.expect("the number of batches", count(caller, Requests.fetch("readings", 0, 100, 0, 1).setMaxBytes(100)), 1,
            "The first batch of the response can be in any of its partitions.");
    }

    @Test
    @DisplayName("stops before a batch that does not fit, and still names the end of the partition")
    void stops(Brokers brokers, Caller caller) {
        var readings = Topic.create(brokers, caller, "readings", 1);
        List.of("a", "b", READING, "c").forEach(value -> readings.write(0, value));
        var exactly = 2 * Requests.batch("a").sizeInBytes();
        brokers.note("the first two batches have " + exactly + " bytes together; then come a large one and a small one");

        for (var limit : List.of(exactly, 500)) {
            var response = caller.succeed(Requests.fetch("readings", 0, limit, 0), FetchResponseData.class);
            caller.expect("the number of batches with a limit of " + limit + " bytes", Topic.valuesIn(response).size(), 2,
                "A response may reach its limit, and must not exceed it.");
            caller.expect("the high watermark", response.responses().get(0).partitions().get(0).highWatermark(), 4L,
                "It is the end of the partition, not that of the response. A consumer computes its lag from it.");
        }
    }

    @Test
    @DisplayName("counts the bytes of all topics in a response together")
    void twoTopics(Brokers brokers, Caller caller) {
        Topic.create(brokers, caller, "readings", 1).write(0, READING);
        Topic.create(brokers, caller, "alarms", 1).write(0, READING);
        var both = Stream.of("readings", "alarms").map(topic -> Requests.fetch(topic, 0, Requests.NO_LIMIT, 0).topics().get(0));
        var request = Requests.fetch("readings", 0, Requests.NO_LIMIT).setTopics(both.toList()).setMaxBytes(1_500);

        caller.expect("the number of batches of 1,070 bytes, with a limit of 1,500 bytes for the response", count(caller,
            request),
            1, "maxBytes is for the whole response, and that has only one first batch, however many topics it has.");
    }

    private static int count(Caller caller, FetchRequestData request) {
        return Topic.valuesIn(caller.succeed(request, FetchResponseData.class)).size();
    }
}
