package ownbroker.checks.lab32;

import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.outside.Brokers;
import brokerfromscratch.testkit.outside.Caller;
import brokerfromscratch.testkit.outside.OnBrokers;
import java.util.List;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import ownbroker.checks.Offered;
import ownbroker.checks.Requests;
import ownbroker.checks.Topic;

@Step(2)
@OnBrokers(1)
@DisplayName("A broker that is asked for records")
class FetchCheck {
    @Test
    @DisplayName("says where a partition begins and ends")
    void ends(Brokers brokers, Caller caller) {
        Offered.by(caller).requires("A consumer needs it.", ApiKeys.LIST_OFFSETS, ApiKeys.FETCH)
            .requires(ApiKeys.FETCH, 4, "Offer a range. kcat looks for version 4, and without it waits for ever.");
        var readings = Topic.create(brokers, caller, "readings", 2);
        readings.write(0, "a", "b", "c");

        caller.expect("the beginning of readings-0", offset(caller, 0, ListOffsetsRequest.EARLIEST_TIMESTAMP), 0L,
            "The timestamp -2 asks for the first offset.");
        caller.expect("the end of readings-0", offset(caller, 0, ListOffsetsRequest.LATEST_TIMESTAMP), 3L,
            "The timestamp -1 asks for the offset that the next record will get.");
        caller.expect("the end of readings-1", offset(caller, 1, ListOffsetsRequest.LATEST_TIMESTAMP), 0L, "It is empty.");
    }

    @Test
    @DisplayName("returns the batches from the one that contains the offset, nothing at the end, and an error after it")
    void batches(Brokers brokers, Caller caller) {
        var readings = Topic.create(brokers, caller, "readings", 1);
        readings.write(0, "a", "b");
        readings.write(0, "c", "d", "e");
        readings.write(0, "f");

        caller.expect("the records from offset 0", Topic.valuesIn(fetch(caller, 0, 11)), List.of("a", "b", "c", "d", "e", "f"),
            "A response has as many batches as fit into it.");
        caller.expect("the records from offset 3, in version 4", Topic.valuesIn(fetch(caller, 3, 4)), List.of("c", "d", "e", "f"),
            "Offset 3 is in the middle of a batch. Send that batch complete: the consumer skips what it has not asked for.");
        var atEnd = fetch(caller, 6, 11);
        caller.expect("the records from offset 6, and the high watermark", Topic.valuesIn(atEnd) + " "
            + atEnd.responses().stream().flatMap(topic -> topic.partitions().stream()).map(each -> each.highWatermark()).toList(),
            "[] [6]", "A consumer that has read everything asks for the next offset. That is no error.");
        caller.expectError("the error for offset 7", caller.ask(Requests.fetch("readings", 7, Requests.NO_LIMIT, 0)),
            Errors.OFFSET_OUT_OF_RANGE, "With this error, a consumer goes back to the beginning or to the end.");
        caller.expectError("the error for partition 1", caller.ask(Requests.fetch("readings", 0, Requests.NO_LIMIT, 1)),
            Errors.UNKNOWN_TOPIC_OR_PARTITION, "The topic has only partition 0.");
    }

    private static long offset(Caller caller, int partition, long timestamp) {
        return caller.succeed(Requests.listOffsets("readings", partition, timestamp), ListOffsetsResponseData.class)
            .topics().stream().flatMap(topic -> topic.partitions().stream()).mapToLong(each -> each.offset()).findFirst()
                .orElse(-1);
    }

    private static FetchResponseData fetch(Caller caller, long offset, int version) {
        return caller.expectError("the error for offset " + offset,
            caller.ask(Requests.fetch("readings", offset, Requests.NO_LIMIT, 0), version), Errors.NONE,
            "Each offset from 0 to the end of the partition may be asked for.").response(FetchResponseData.class);
    }
}
