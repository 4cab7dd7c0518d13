package ownbroker.checks.lab32;

import brokerfromscratch.testkit.outside.Brokers;
import brokerfromscratch.testkit.outside.Caller;
import brokerfromscratch.testkit.outside.OnBrokers;
import java.util.List;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import ownbroker.checks.Requests;
import ownbroker.checks.Topic;

/** Only {@code ./lab check 32 --challenge} runs these checks. */
@OnBrokers(1)
@DisplayName("Lab 32, the challenge: A broker that refuses a giant batch")
class GiantBatchChallenge {
    private static final int LIMIT = 1_048_588;

    @Test
    @DisplayName("refuses only that batch, and gives it no offset")
    void giant(Brokers brokers, Caller caller) {
        var readings = Topic.create(brokers, caller, "readings", 2);
        var request = Requests.andBatch(Requests.produce("readings", 0, batchOf(LIMIT + 1)), "readings", 1, Requests.batch("a"));
        brokers.note("partition 0 gets a batch of " + (LIMIT + 1) + " bytes, and partition 1 a small one");

        var results = caller.ask(request).response(ProduceResponseData.class).responses().iterator().next().partitionResponses();

        caller.expect("the result for each partition",
            results.stream().map(each -> each.index() + " " + Errors.forCode(each.errorCode())).sorted().toList(),
            List.of("0 MESSAGE_TOO_LARGE", "1 NONE"),
            "Every consumer of partition 0 would have to take the giant, but the batch beside it harms nobody.");
        caller.expect("the records of partition 1", readings.read(1), List.of("a"), "That batch was acknowledged.");
        caller.expect("the offset of the next batch in partition 0", readings.write(0, "b"), 0L,
            "A refused batch must not be stored, or use up offsets.");
    }

    @Test
    @DisplayName("accepts a large request whose batches are within the limit")
    void withinLimit(Brokers brokers, Caller caller) {
        Topic.create(brokers, caller, "readings", 2);
        var request = Requests.andBatch(Requests.produce("readings", 0, batchOf(LIMIT)), "readings", 1, batchOf(LIMIT));

        caller.expectError("the error for two batches of exactly " + LIMIT + " bytes", caller.ask(request), Errors.NONE,
            "The limit is for each batch, and a batch may reach it.");
    }

    private static MemoryRecords batchOf(int bytes) {
        var overhead = Requests.batch("x".repeat(1_048_000)).sizeInBytes() - 1_048_000;
        return Requests.batch("x".repeat(bytes - overhead));
    }
}
