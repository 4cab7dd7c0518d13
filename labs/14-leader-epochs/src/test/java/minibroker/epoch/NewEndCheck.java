package minibroker.epoch;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.check.Expect;
import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.RandomCheck;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.random.RandomCalls;
import brokerfromscratch.testkit.story.Stories;
import minibroker.epoch.LeaderEpochs.Batch;
import minibroker.epoch.LeaderEpochs.EpochEnd;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(3)
@DisplayName("Step 3: Remove what differs")
class NewEndCheck {
    private static final long FAR = 3_000_000_000L;                    // larger than an int

    private final LeaderEpochs ours = new LeaderEpochs();

    /** @param logEndOffset where the follower's log ends */
    private Expect<Long> newEnd(long logEndOffset, EpochEnd leaders) {
        return expect("the new end, if epoch %d ends at %d in the leader's log".formatted(leaders.epoch(), leaders.endOffset()),
            EpochTruncation.newEnd(ours, logEndOffset, leaders));
    }

    @Test
    @DisplayName("records that the leader does not have are removed")
    @Must("leader")
    void leaderEndsEarlier() {
        ours.appended(new Batch(1, 0, 99));
        ours.appended(new Batch(1, 100, 119));
        newEnd(120, new EpochEnd(1, 100)).ifGot(120L, "the leader's end of the epoch does not limit the result.")
            .toBe(100L, "Your log has 0 to 119 of epoch 1, and the leader has only 0 to 99 of it.");
        ours.appended(new Batch(2, 120, 124));
        newEnd(125, new EpochEnd(1, 100)).toBe(100L,
            "Your log has epoch 1 until 120, and then epoch 2. But the leader has epoch 1 only until 100.");
    }

    @Test
    @DisplayName("records of an epoch that the leader does not have are removed")
    @Must("own")
    void ownEpochEndsEarlier() {
        ours.appended(new Batch(1, 0, 99));
        ours.appended(new Batch(2, 100, 104));
        newEnd(105, new EpochEnd(1, 120))
            .ifGot(120L, "the result is the leader's end, although epoch 1 ends earlier in your log.")
            .toBe(100L, "In your log, epoch 2 begins at 100, and the log ends at 105. The leader does not have epoch 2.");
    }

    @Test
    @DisplayName("if several epochs differ, each answer of the leader removes one")
    @Must("own")
    void severalEpochs() {
        ours.appended(new Batch(1, 0, 9));
        ours.appended(new Batch(2, 10, 19));
        ours.appended(new Batch(4, 20, 29));
        newEnd(30, new EpochEnd(3, 26)).toBe(20L,
            "Your log has 0 to 9 of epoch 1, 10 to 19 of epoch 2, and 20 to 29 of epoch 4. It has no epoch 3, and the last one "
                + "before that ends at 20. The next Fetch names epoch 2.");
        ours.truncatedTo(20);
        newEnd(20, new EpochEnd(1, 10)).toBe(10L,
            "Your log has 0 to 9 of epoch 1, and 10 to 19 of epoch 2. So both logs have epoch 1 until 10.");
    }

    @Test
    @DisplayName("nothing that both logs have is removed")
    @Must("own")
    void keepsTheRest() {
        ours.appended(new Batch(1, 0, FAR - 1));
        ours.appended(new Batch(2, FAR, FAR + 9));
        ours.appended(new Batch(3, FAR + 10, FAR + 19));
        newEnd(FAR + 20, new EpochEnd(2, FAR + 10)).toBe(FAR + 10,
            "Both logs have epoch 2 until this offset, so all records before it are equal. Yours then has ten of epoch 3.");
    }

    @Test
    @DisplayName("three brokers with this class end with equal logs after two leaders have written")
    @Must("own")
    void outages() {
        Stories.check(TwoHistories.COUNT, new TwoHistories());
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.compare(NewEndCalls.class);
    }
}
