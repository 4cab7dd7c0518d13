package minibroker.epoch;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.check.Expect;
import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.RandomCheck;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.random.RandomCalls;
import brokerfromscratch.testkit.story.Stories;
import java.util.Optional;
import minibroker.epoch.LeaderEpochs.Batch;
import minibroker.epoch.LeaderEpochs.EpochEnd;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(2)
@DisplayName("Step 2: Answer a follower")
class DivergingCheck {
    private static final long FAR = 3_000_000_000L;                    // larger than an int

    private final LeaderEpochs ours = new LeaderEpochs();

    /** The leader's log: | epoch 1: 0 to 99 | epoch 3: 100 to 130 |. */
    @BeforeEach
    void fill() {
        ours.appended(new Batch(1, 0, 99));
        ours.appended(new Batch(3, 100, 130));
    }

    private Optional<EpochEnd> diverging(int lastEpoch, long fetchOffset) {
        return EpochComparison.diverging(ours, 131, lastEpoch, fetchOffset);
    }

    private Expect<Optional<EpochEnd>> answer(int lastEpoch, long fetchOffset) {
        return expect("the answer to: Fetch from %d, my last epoch is %d".formatted(fetchOffset, lastEpoch),
            diverging(lastEpoch, fetchOffset));
    }

    @Test
    @DisplayName("a follower whose records are all in the leader's log can continue")
    @Must("continue")
    void equal() {
        answer(1, 50).toBe(Optional.empty(),
            "Epoch 1 ends at 100 in the leader's log. So the leader has the follower's records 0 to 49.");
        answer(1, 100).ifSo(diverging(1, 99).isEmpty(), "a follower that ends exactly where the epoch ends counts as different.")
            .toBe(Optional.empty(), "Epoch 1 ends at 100 in both logs, so the leader has all the follower's records.");
        answer(3, 120).toBe(Optional.empty(),
            "Epoch 3 ends at 131 in the leader's log. So the leader has the follower's records 100 to 119.");
    }

    @Test
    @DisplayName("a follower that has everything can continue")
    @Must("continue")
    void hasEverything() {
        answer(3, 131).toBe(Optional.empty(),
            "The follower has all records up to 130, which is the last one. It waits for the next one.");
    }

    @Test
    @DisplayName("an epoch that the leader does not have is found")
    @Must("diverging")
    void unknownEpoch() {
        answer(2, 105).toBe(Optional.of(new EpochEnd(1, 100)),
            "The follower has records of epoch 2, and the leader has none. Its epoch 1 ends at 100, and epoch 3 at 131.");
        answer(2, 90).ifGot(Optional.empty(), "the offsets are compared, but not the epoch that was found.")
            .toBe(Optional.of(new EpochEnd(1, 100)),
                "The follower has 0 to 79 of epoch 1, and 80 to 89 of epoch 2. The leader has no record of epoch 2, and "
                    + "its epoch 1 ends at 100.");
    }

    @Test
    @DisplayName("records that the leader does not have are found, even if it has their epoch")
    @Must("diverging")
    void tooLong() {
        answer(1, 110)
            .ifSo(diverging(1, 110).isEmpty() && diverging(1, 132).isPresent(),
                "fetchOffset is compared with the end of the log, not with the end of the epoch.")
            .ifSo(diverging(1, 110).isEmpty() && diverging(2, 110).isPresent(), "the epochs are compared, but not the offsets.")
            .toBe(Optional.of(new EpochEnd(1, 100)),
                "Both have epoch 1. But the follower has 0 to 109 of it, and the leader only 0 to 99.");
        answer(3, 140).toBe(Optional.of(new EpochEnd(3, 131)),
            "Both have epoch 3. But the follower has it up to 139, and the leader only up to 130.");
    }

    @Test
    @DisplayName("offsets can be larger than 2,147,483,647")
    @Must("diverging")
    void far() {
        ours.appended(new Batch(4, FAR, FAR + 9));
        expect("the answer to: Fetch from %d, my last epoch is 4".formatted(FAR + 20),
            EpochComparison.diverging(ours, FAR + 10, 4, FAR + 20)).toBe(Optional.of(new EpochEnd(4, FAR + 10)),
                "The leader's epoch 4 ends at " + (FAR + 10) + ", so the follower has ten more records.");
    }

    @Test
    @DisplayName("three brokers with this class end with equal logs after two leaders have written")
    @Must("diverging")
    void outages() {
        Stories.check(TwoHistories.COUNT, new TwoHistories());
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.compare(DivergingCalls.class);
    }
}
