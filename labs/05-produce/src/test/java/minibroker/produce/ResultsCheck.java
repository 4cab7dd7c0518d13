package minibroker.produce;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.RandomCheck;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.random.RandomCalls;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import minibroker.metadata.MetadataImage;
import minibroker.wire.Responder;
import minibroker.wire.testkit.TestApiContext;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ProduceResponse;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(1)
@DisplayName("Respond when each partition has a result")
class ResultsCheck {
    private static final int ALL = -1;
    private static final long FAR = 5_000_000_000L;
    private static final TopicIdPartition READINGS_0 = partition("readings", 0);
    private static final TopicIdPartition READINGS_1 = partition("readings", 1);
    private static final TopicIdPartition READINGS_2 = partition("readings", 2);
    private static final TopicIdPartition ALARMS_0 = partition("alarms", 0);

    private final List<String> received = new ArrayList<>();

    static TopicIdPartition partition(String topic, int number) {
        return new TopicIdPartition(Uuid.ZERO_UUID, number, topic);
    }

    /** Writes down what the producer receives. A response is written as its results, sorted by partition. */
    private record Producer(List<String> received) implements Responder {
        @Override
        public void reply(AbstractResponse response) {
            var results = new TreeSet<String>();
            for (var topic : ((ProduceResponse) response).data().responses()) {
                for (var result : topic.partitionResponses()) {
                    var error = Errors.forCode(result.errorCode());
                    results.add(topic.name() + "-" + result.index() + " "
                        + (error == Errors.NONE ? "offset " + result.baseOffset() : error));
                }
            }
            received.add("a response: " + String.join(", ", results));
        }

        @Override
        public void reply(AbstractResponse response, Runnable whenSent) {
            reply(response);
        }

        @Override
        public void noReply() {
            received.add("no response");
        }

        @Override
        public void close(String why) {
            received.add("the connection is closed");
        }
    }

    private ProduceResults request(int partitions, int acks) {
        received.clear();
        return request(partitions, acks, received);
    }

    static ProduceResults request(int partitions, int acks, List<String> received) {
        var context = TestApiContext.of(ApiKeys.PRODUCE, 9);
        var responder = new ProduceResponder(context, MetadataImage.EMPTY, new Producer(received), partitions);
        return new ProduceResults(partitions, (short) acks, responder);
    }

    private static AppendOutcome stored(long offset) {
        return AppendOutcome.appended(offset, -1, 0);
    }

    private void expectReceived(String when, String expected, String suspicion) {
        expect("what the producer has received after " + when, List.copyOf(received))
            .toBe(expected == null ? List.of() : List.of(expected), suspicion);
    }

    @Test
    @DisplayName("the response is sent when the last partition has its result, and not before")
    @Must("all")
    void waits() {
        for (int acks : new int[] {ALL, 1}) {
            var results = request(3, acks);
            results.add(READINGS_2, stored(FAR));
            expectReceived("1 of 3 results", null,
                "Two partitions have no result yet. The producer would not learn what happened to them.");
            results.add(READINGS_0, stored(17));
            expectReceived("2 of 3 results", null, "Partition 1 has no result yet.");
            results.add(READINGS_1, stored(0));
            expectReceived("3 of 3 results, with acks=" + acks,
                "a response: readings-0 offset 17, readings-1 offset 0, readings-2 offset " + FAR,
                "Only acks=0 means that the producer does not wait for a response. 1 and -1 (all) are both different from 0.");
        }
    }

    @Test
    @DisplayName("two topics have a partition 0 each, and both get their results")
    @Must("all")
    void twoTopics() {
        var results = request(2, ALL);
        results.add(READINGS_0, stored(17));
        results.add(ALARMS_0, stored(40));
        expectReceived("2 of 2 results", "a response: alarms-0 offset 40, readings-0 offset 17",
            "readings-0 and alarms-0 are different partitions with the same number. Use the whole TopicIdPartition as the key, "
            + "not only its number.");
    }

    @Test
    @DisplayName("an error of one partition does not change the results of the others")
    @Must("own")
    void ownResult() {
        var results = request(4, ALL);
        results.add(READINGS_0, stored(17));
        results.add(READINGS_1, AppendOutcome.of(Errors.NOT_ENOUGH_REPLICAS));
        expectReceived("2 of 4 results, one of them an error", null,
            "The other partitions may still store their batches. If the producer only receives the error, it sends them again. "
            + "Wait for all results, good or bad.");
        results.add(READINGS_2, AppendOutcome.of(Errors.INVALID_RECORD));
        results.add(ALARMS_0, stored(40));
        expectReceived("4 of 4 results, two of them errors",
            "a response: alarms-0 offset 40, readings-0 offset 17, readings-1 NOT_ENOUGH_REPLICAS, readings-2 INVALID_RECORD",
            "An error is a result, too, so it counts. And each partition keeps its own: only what has failed is sent again.");
    }

    @Test
    @DisplayName("with acks=0, there is no response, and the next request can be handled")
    @Must("none")
    void noResponse() {
        var results = request(2, 0);
        results.add(READINGS_0, stored(17));
        expectReceived("1 of 2 results, with acks=0", null,
            "Wait for the other result. If it is an error, the connection must be closed.");
        results.add(READINGS_1, stored(FAR));
        expectReceived("2 of 2 results, with acks=0", "no response",
            "The producer does not expect a response. It would take it for the response to its next request. But call "
            + "`noResponse`: until then, the connection's next request is not handled.");
    }

    @Test
    @DisplayName("with acks=0, the connection is closed once if any partition has failed")
    @Must("close")
    void close() {
        var results = request(4, 0);
        results.add(READINGS_0, AppendOutcome.of(Errors.INVALID_RECORD));
        results.add(READINGS_1, AppendOutcome.of(Errors.NOT_LEADER_OR_FOLLOWER));
        expectReceived("2 of 4 results, with acks=0", null,
            "Wait for the other results, so that you close the connection only once.");
        results.add(READINGS_2, stored(17));
        results.add(ALARMS_0, stored(40));
        expectReceived("4 of 4 results, with acks=0, two of them errors", "the connection is closed",
            "The last result is good, but two others are errors. Look at all of them.");
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.compare(ResultsCalls.class, 150);
    }
}
