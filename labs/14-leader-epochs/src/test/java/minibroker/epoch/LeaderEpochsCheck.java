package minibroker.epoch;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.RandomCheck;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.random.RandomCalls;
import brokerfromscratch.testkit.replication.Outages;
import brokerfromscratch.testkit.replication.ReplicatedPartition;
import brokerfromscratch.testkit.story.Stories;
import java.util.List;
import minibroker.epoch.LeaderEpochs.Batch;
import minibroker.epoch.LeaderEpochs.EpochEnd;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(1)
@DisplayName("Remember where each epoch begins")
class LeaderEpochsCheck {
    private static final int SEEDS = 10;
    private static final long FAR = 3_000_000_000L;                    // larger than an int

    private final LeaderEpochs epochs = new LeaderEpochs();

    /** | epoch 1: 0 to 19 | epoch 3: 20 to 29 | epoch 4: 30 to 34 | in five batches. */
    private void fill() {
        epochs.appended(new Batch(1, 0, 9));
        epochs.appended(new Batch(1, 10, 19));
        epochs.appended(new Batch(3, 20, 24));
        epochs.appended(new Batch(3, 25, 29));
        epochs.appended(new Batch(4, 30, 34));
    }

    private void expectEnd(int epoch, long logEndOffset, EpochEnd expected, String suspicion) {
        expect("endOf(%d, %d)".formatted(epoch, logEndOffset), epochs.endOf(epoch, logEndOffset)).toBe(expected, suspicion);
    }

    @Test
    @DisplayName("the first batch of each epoch is remembered")
    @Must("first")
    void first() {
        expect("the list for an empty log", epochs.firstBatches()).toBe(List.of(), "Nothing was appended yet.");
        fill();
        expect("the list after five batches of the epochs 1, 1, 3, 3 and 4", epochs.firstBatches())
            .toBe(List.of(new Batch(1, 0, 9), new Batch(3, 20, 24), new Batch(4, 30, 34)),
                "An epoch begins with its first batch. The later ones change nothing.");
    }

    @Test
    @DisplayName("an epoch ends where the next one begins, and the last one where the log ends")
    @Must("end")
    void end() {
        fill();
        expectEnd(1, 35, new EpochEnd(1, 20), "Epoch 3 begins at 20, so epoch 1 ends there.");
        expectEnd(3, 35, new EpochEnd(3, 30), "Epoch 4 begins at 30, so epoch 3 ends there.");
        expectEnd(4, 35, new EpochEnd(4, 35), "No epoch begins after epoch 4. So it ends where the log ends.");
        expectEnd(4, 50, new EpochEnd(4, 50),
            "Epoch 4 has more batches now, and ends where the log ends, not after its first batch.");
    }

    @Test
    @DisplayName("for an epoch that is not in the log, the one before it is found")
    @Must("end")
    void endOfUnknownEpoch() {
        fill();
        expectEnd(2, 35, new EpochEnd(1, 20),
            "The log has no record of epoch 2. The last epoch before that is 1, and it ends at 20.");
        expectEnd(9, 35, new EpochEnd(4, 35), "The last epoch in this log is 4, and it ends where the log ends.");
    }

    @Test
    @DisplayName("an epoch that is older than the log ends where the log begins")
    @Must("end")
    void olderThanTheLog() {
        expectEnd(5, 0, new EpochEnd(5, 0), "The log is empty, so every epoch ends at its end, which is 0.");
        epochs.appended(new Batch(6, 1_000, 1_009));
        epochs.appended(new Batch(8, 1_010, 1_019));
        expectEnd(5, 1_020, new EpochEnd(5, 1_000),
            "The records before offset 1000 were deleted. Epoch 6 is the first one left, so epoch 5 ends where it begins.");
    }

    @Test
    @DisplayName("offsets can be larger than 2,147,483,647")
    @Must("end")
    void far() {
        epochs.appended(new Batch(1, 0, FAR - 1));
        epochs.appended(new Batch(2, FAR, FAR + 9));
        expectEnd(1, FAR + 10, new EpochEnd(1, FAR), "Offsets are of type long. An int has no room for this one.");
        expectEnd(2, FAR + 10, new EpochEnd(2, FAR + 10), "Offsets are of type long. An int has no room for this one.");
    }

    @Test
    @DisplayName("epochs that were removed from the log are forgotten")
    @Must("forget")
    void forget() {
        fill();
        epochs.truncatedTo(32);
        expect("the number of epochs after truncatedTo(32)", epochs.firstBatches().size()).toBe(3,
            "Epoch 4 begins at 30, so two of its records are still there.");
        epochs.truncatedTo(30);
        expect("the number of epochs after truncatedTo(30)", epochs.firstBatches().size()).toBe(2,
            "The record at offset 30 was removed, too. It was the first one of epoch 4, so nothing of epoch 4 is left.");
        epochs.truncatedTo(15);
        expect("the list after truncatedTo(15)", epochs.firstBatches()).toBe(List.of(new Batch(1, 0, 9)),
            "Only epoch 1 begins before 15.");
        epochs.appended(new Batch(5, 15, 19));
        expectEnd(3, 20, new EpochEnd(1, 15), "Epoch 3 was removed, and epoch 5 begins at 15 now.");
        epochs.truncatedTo(0);
        expect("the list after truncatedTo(0)", epochs.firstBatches()).toBe(List.of(), "The log is empty.");
    }

    @Test
    @DisplayName("three brokers with this class lose no acknowledged reading")
    @Must("outages")
    void outages() {
        Stories.check(SEEDS, new Outages(ReplicatedPartition::comparingEpochs));
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.compare(LeaderEpochsCalls.class, 200);
    }
}
