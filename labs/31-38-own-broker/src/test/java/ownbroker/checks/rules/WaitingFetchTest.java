package ownbroker.checks.rules;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("33")
@Tag("33-is-enough")
@DisplayName("Lab 33, step 4: ReadRequests.isEnough")
class WaitingFetchTest extends Scenario {
    @Test
    @Order(1)
    @DisplayName("a Fetch waits while it has too few bytes")
    void waits() {
        expectEnough(1, false, "An empty response makes the consumer ask again immediately.", topic(with(0), with(0)));
        expectEnough(1_500, false, "The consumer prefers to wait for more.", topic(with(1_000), with(0)));
        expectEnough(1_500, true, "That's more than the consumer asked for.", topic(with(2_000)));
    }

    @Test
    @Order(2)
    @DisplayName("the bytes of all partitions count together")
    void together() {
        expectEnough(1_500, true, "The limit is for the whole response.", topic(with(1_000), with(0), with(600)));
        expectEnough(1_500, true, "The limit is for all topics together.", topic(with(1_000)), topic(with(600)));
    }

    @Test
    @Order(3)
    @DisplayName("exactly minBytes is enough")
    void exactly() {
        expectEnough(1_500, true, "The consumer has what it asked for.", topic(with(1_500)));
        expectEnough(0, true, "A consumer that asks for 0 bytes doesn't want to wait.", topic(with(0)));
    }

    @Test
    @Order(4)
    @DisplayName("an error doesn't wait")
    void error() {
        expectEnough(1, true, "Waiting can't help, and the consumer has to act.", topic(with(Errors.OFFSET_OUT_OF_RANGE)));
        expectEnough(1_500, true, "The consumer has to act on this error, even though its other partitions are fine.",
            topic(with(200)), topic(with(0), with(Errors.UNKNOWN_TOPIC_OR_PARTITION)));
    }

    @Test
    @Order(5)
    @DisplayName("a response is sent neither early nor late, in generated situations")
    void generated() throws IOException {
        new FetchSituations(this).isEnough();
    }

    private void expectEnough(int minBytes, boolean expected, String why, FetchableTopicResponse... topics) {
        startOver();
        tell("A Fetch has minBytes %d.", minBytes);
        Stream.of(topics).forEach(topic ->
            tell("A topic's partitions have %s.", topic.partitions().stream().map(WaitingFetchTest::inWords).toList()));
        var response = new FetchResponseData().setResponses(List.of(topics));
        expect("isEnough", expected, Yours.callStatic("ReadRequests", "isEnough", response, minBytes), why);
    }

    static String inWords(PartitionData partition) {
        var error = Errors.forCode(partition.errorCode());
        return error == Errors.NONE ? partition.records().sizeInBytes() + " bytes" : error.name();
    }

    private static FetchableTopicResponse topic(PartitionData... partitions) {
        return new FetchableTopicResponse().setPartitions(List.of(partitions));
    }

    private static PartitionData with(int bytes) {
        if (bytes == 0) {
            return new PartitionData().setRecords(MemoryRecords.EMPTY);
        }
        var overhead = Batches.plain(0, 1, bytes).sizeInBytes() - bytes;
        return new PartitionData().setRecords(Batches.plain(0, 1, bytes - overhead)).setHighWatermark(1).setLastStableOffset(1);
    }

    private static PartitionData with(Errors error) {
        return with(0).setErrorCode(error.code());
    }
}
