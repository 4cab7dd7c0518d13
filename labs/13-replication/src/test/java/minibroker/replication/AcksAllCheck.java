package minibroker.replication;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.check.Expect;
import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.RandomCheck;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.random.RandomCalls;
import brokerfromscratch.testkit.replication.Outages;
import brokerfromscratch.testkit.replication.ReplicatedPartition;
import brokerfromscratch.testkit.story.Stories;
import java.util.Optional;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(3)
@DisplayName("Step 3: Answer the producer")
class AcksAllCheck {
    private static final int SEEDS = 10;
    /** The batch has the records 97 to 99. */
    private static final long REQUIRED_OFFSET = 100;

    private static Expect<Optional<Errors>> expectAnswer(boolean isLeading, long highWatermark, boolean hasEnoughReplicas) {
        var what = "the answer of %s for the records 97 to 99, with the high watermark %d and %s replicas in sync".formatted(
            isLeading ? "the leader" : "a broker that no longer leads", highWatermark, hasEnoughReplicas ? "enough" : "too few");
        return expect(what, AcksAll.answer(REQUIRED_OFFSET, isLeading, highWatermark, hasEnoughReplicas));
    }

    @Test
    @DisplayName("the producer waits until its batch is committed")
    @Must("wait")
    void waits() {
        expectAnswer(true, 97, true).toBe(Optional.empty(), "No record of the batch is committed yet.");
        expectAnswer(true, 99, true)
            .ifSo(AcksAll.answer(REQUIRED_OFFSET, true, 98, true).isEmpty(), "the batch is acknowledged one offset too early.")
            .toBe(Optional.empty(), "The record 99 is missing: only the records before the high watermark are committed.");
        expectAnswer(true, 100, true)
            .toBe(Optional.of(Errors.NONE), "All three records are before the high watermark, so they are committed.");
        expectAnswer(true, 120, true)
            .toBe(Optional.of(Errors.NONE), "Other batches were committed as well, so the high watermark has passed this one.");
        expectAnswer(true, 97, false)
            .must("enough")
            .ifGot(Optional.of(Errors.NOT_ENOUGH_REPLICAS_AFTER_APPEND),
                "the replicas are counted before the batch is committed.")
            .toBe(Optional.empty(), "The batch is in the log and can still be committed, so the producer keeps waiting. "
                + "A producer that is told of an error sends the batch again.");
    }

    @Test
    @DisplayName("a broker that no longer leads promises nothing")
    @Must("leader")
    void noLongerLeads() {
        expectAnswer(false, 97, true).toBe(Optional.of(Errors.NOT_LEADER_OR_FOLLOWER),
            "The producer must ask the new leader. If it waits here, it waits until its timeout.");
        expectAnswer(false, 120, true)
            .ifGot(Optional.of(Errors.NONE), "isLeading is ignored once the high watermark has passed the batch.")
            .toBe(Optional.of(Errors.NOT_LEADER_OR_FOLLOWER), "The new leader may have other records at the offsets 97 to 99.");
    }

    @Test
    @DisplayName("the producer is warned if its batch is on too few replicas")
    @Must("enough")
    void tooFew() {
        expectAnswer(true, 100, false).toBe(Optional.of(Errors.NOT_ENOUGH_REPLICAS_AFTER_APPEND),
            "All in-sync replicas have the batch, but perhaps the leader is the only one. The producer has asked for more than that.");
    }

    @Test
    @DisplayName("three brokers with this class lose no acknowledged reading")
    @Must("wait")
    void outages() {
        Stories.check(SEEDS, new Outages(ReplicatedPartition::comparingEpochs));
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.compare(AcksAllCalls.class);
    }
}
