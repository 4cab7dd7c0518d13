package minibroker.epoch;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.check.Expect;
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
@DisplayName("Step 1: Remember where each epoch begins")
class LeaderEpochsCheck {
    private static final int SEEDS = 10;
    private static final int MANY = 1_100;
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

    private Expect<EpochEnd> endOf(int epoch, long logEndOffset) {
        return expect("endOf(%d, %d)".formatted(epoch, logEndOffset), epochs.endOf(epoch, logEndOffset));
    }

    @Test
    @DisplayName("the first batch of each epoch is remembered")
    @Must("first")
    void first() {
        expect("the list for an empty log", epochs.firstBatches()).toBe(List.of(), "Nothing was appended yet.");
        fill();
        expect("the list after five batches of the epochs 1, 1, 3, 3 and 4", epochs.firstBatches())
            .ifGot(List.of(new Batch(1, 10, 19), new Batch(3, 25, 29), new Batch(4, 30, 34)),
                "each batch replaces the earlier one of its epoch.")
            .toBe(List.of(new Batch(1, 0, 9), new Batch(3, 20, 24), new Batch(4, 30, 34)),
                "An epoch begins with its first batch. The later ones change nothing.");
    }

    @Test
    @DisplayName("an epoch ends where the next one begins, and the last one where the log ends")
    @Must("end")
    void end() {
        fill();
        endOf(1, 35).toBe(new EpochEnd(1, 20), "Epoch 3 begins at 20, so epoch 1 ends there.");
        endOf(3, 35).toBe(new EpochEnd(3, 30), "Epoch 4 begins at 30, so epoch 3 ends there.");
        endOf(4, 35).toBe(new EpochEnd(4, 35), "No epoch begins after epoch 4. So it ends where the log ends.");
        endOf(4, 50).toBe(new EpochEnd(4, 50),
            "Epoch 4 is the last one, and its first batch is 30 to 34. It ends where the log ends, not after that batch.");
    }

    @Test
    @DisplayName("for an epoch that is not in the log, the one before it is found")
    @Must("end")
    void endOfUnknownEpoch() {
        fill();
        endOf(2, 35).ifGot(new EpochEnd(2, 20), "the result has the epoch that was asked for, not the one that was found.")
            .toBe(new EpochEnd(1, 20), "The log has no record of epoch 2. The last epoch before that is 1, and it ends at 20.");
        endOf(9, 35).toBe(new EpochEnd(4, 35), "The last epoch in this log is 4, and it ends where the log ends.");
    }

    @Test
    @DisplayName("an epoch that is older than the log ends where the log begins")
    @Must("end")
    void olderThanTheLog() {
        endOf(5, 0).toBe(new EpochEnd(5, 0), "The log is empty, so every epoch ends at its end, which is 0.");
        epochs.appended(new Batch(6, 1_000, 1_009));
        epochs.appended(new Batch(8, 1_010, 1_019));
        endOf(5, 1_020).toBe(new EpochEnd(5, 1_000),
            "The records before offset 1000 were deleted. Epoch 6 is the first one left, so epoch 5 ends where it begins.");
    }

    @Test
    @DisplayName("offsets can be larger than 2,147,483,647")
    @Must("end")
    void far() {
        epochs.appended(new Batch(1, 0, FAR - 1));
        epochs.appended(new Batch(2, FAR, FAR + 9));
        endOf(1, FAR + 10).ifGot(new EpochEnd(1, (int) FAR), "an offset is cast to int.")
            .toBe(new EpochEnd(1, FAR), "Epoch 2 begins at " + FAR + ".");
        endOf(2, FAR + 10).ifGot(new EpochEnd(2, (int) (FAR + 10)), "an offset is cast to int.")
            .toBe(new EpochEnd(2, FAR + 10), "Epoch 2 is the last one, so it ends where the log ends.");
    }

    @Test
    @DisplayName("an epoch ends where the next one begins, even after a gap")
    @Must("end")
    void gap() {
        epochs.appended(new Batch(1, 0, 9));
        epochs.appended(new Batch(3, 20, 24));
        endOf(1, 30).ifGot(new EpochEnd(1, 10), "the end is computed from the lastOffset of a batch.")
            .toBe(new EpochEnd(1, 20), "After a restart, the broker has passed only the first batches: 0 to 9 of epoch 1, and "
                + "20 to 24 of epoch 3. The records 10 to 19 are from epoch 1, too.");
    }

    @Test
    @DisplayName("a log can have many epochs")
    @Must("first")
    void many() {
        for (int epoch = 0; epoch < MANY; epoch++) {
            epochs.appended(new Batch(epoch, epoch, epoch));
        }
        expect("the number of epochs after one batch in each of the epochs 0 to " + (MANY - 1), epochs.firstBatches().size())
            .toBe(MANY, "The log still has the records of all of them.");
    }

    @Test
    @DisplayName("epochs that were removed from the log are forgotten")
    @Must("forget")
    void forget() {
        fill();
        var starts = "The epochs 1, 3 and 4 began at 0, 20 and 30";
        epochs.truncatedTo(32);
        expect("the number of epochs after truncatedTo(32)", epochs.firstBatches().size()).toBe(3,
            starts + ", so two records of epoch 4 are still there.");
        epochs.truncatedTo(29);
        expect("the number of epochs after truncatedTo(29)", epochs.firstBatches().size()).toBe(2,
            starts + ", so no record of epoch 4 is left.");
        epochs.truncatedTo(20);
        expect("the list after truncatedTo(20)", epochs.firstBatches())
            .ifGot(List.of(new Batch(1, 0, 9), new Batch(3, 20, 24)), "an epoch stays if it begins exactly at endOffset.")
            .toBe(List.of(new Batch(1, 0, 9)), starts + ". Record 20 was removed, so no record of epoch 3 is left.");
        epochs.appended(new Batch(5, 20, 24));
        endOf(3, 25).toBe(new EpochEnd(1, 20),
            starts + ". Then truncatedTo(20) removed the last two, and epoch 5 began at 20.");
        epochs.truncatedTo(0);
        expect("the list after truncatedTo(0)", epochs.firstBatches()).toBe(List.of(),
            "The log had the epochs 1 and 5, and is empty now.");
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
