package brokerfromscratch.book.scripts;

import static brokerfromscratch.recording.Choice.right;
import static brokerfromscratch.recording.Choice.wrong;

import brokerfromscratch.recording.Recorder;
import brokerfromscratch.recording.Recording;
import brokerfromscratch.recording.Recording.Run;
import brokerfromscratch.testkit.replication.ReplicatedPartition;

/** Chapter 14: the three events of {@code lab break 14}, and two more readings that make the logs diverge. */
final class LostReading {
    private LostReading() {}

    static Recording recording() {
        return new Recording("Two leaders are killed", run(true), run(false));
    }

    private static Run run(boolean isNaive) {
        var brokers = new Brokers(14, isNaive ? ReplicatedPartition::truncatingToHighWatermark
            : ReplicatedPartition::comparingEpochs);
        var recorder = new Recorder(brokers);
        var fetch = isNaive ? "Fetch from 1" : "Fetch from 1, last epoch 0";
        recorder.step("Broker 1 leads, and both followers wait for records. A producer is about to send the reading `x`.",
            "1 leads epoch 0; 1 has nothing; 2 follows; 3 follows");
        brokers.send("x");
        recorder.step("Broker 1 appends `x`, and sends it to the followers. Its high watermark is still 0.",
            "1 has x0; 1 to 2: x, high watermark 0; 1 to 3: x, high watermark 0; 2 has nothing; 3 has nothing");
        recorder.step("Both followers append `x`. Their next Fetch tells the leader that they have it.",
            "2 has x0; 3 has x0; 2 to 1: " + fetch + "; 3 to 1: " + fetch + "; acknowledged: nothing");
        recorder.still("All have `x`, so broker 1 raises its high watermark, and acknowledges it. The followers still have 0.",
            "1 has high watermark 1; acknowledged: x; 2 has high watermark 0; 3 has high watermark 0");
        brokers.cut(1);
        brokers.send("y");
        brokers.next(scene -> scene.facts().contains("1 has x0 y0"));
        brokers.kill(1);
        recorder.step("Broker 1 appends `y`, and is killed. Neither `y` nor the new high watermark has reached the followers.",
            "1 is killed; 1 has x0 y0; 2 has x0; 3 has x0; 2 has high watermark 0; 3 has high watermark 0");
        var question = "Broker 2 will be the new leader. What does broker 3 do with `x` when it learns that?";
        if (isNaive) {
            recorder.ask(question,
                wrong("It keeps x", "That would save `x`. But its rule trusts only its own high watermark, which is still 0."),
                right("It removes x", "For all that it knows, `x` is not committed, and the new leader may lack it."));
        } else {
            recorder.ask(question,
                right("It keeps x", "It removes a record only when the leader has said that their logs differ."),
                wrong("It removes x", "That was the rule of lab 13. Now its high watermark does not matter."));
        }
        if (isNaive) {
            lose(brokers, recorder);
        } else {
            keep(brokers, recorder);
        }
        return recorder.run(isNaive ? "Rule of lab 13" : "With leader epochs");
    }

    private static void lose(Brokers brokers, Recorder recorder) {
        recorder.still("Broker 2 takes over. Broker 3 removes everything after its high watermark, and asks for it again.",
            "2 leads epoch 1; 2 has x0; 3 has nothing; 3 to 2: Fetch from 0");
        brokers.kill(2);
        recorder.still("Broker 2 is killed before it answers. So broker 3 leads, without `x`.",
            "2 is killed; 3 leads epoch 2; 3 has nothing; lost: x");
        brokers.send("z");
        recorder.step("Broker 3 appends the next reading, `z`, at the offset of `x`.", "3 has z2; lost: x");
        brokers.restart(1);
        recorder.step("Broker 1 comes back with the high watermark that it last saved, 0. So it removes `y`, and `x` with it.",
            "1 follows; 1 has high watermark 0; 1 has nothing");
        brokers.restart(2);
        recorder.step("Broker 2 comes back, and removes the last copy of `x`.", "2 follows; 2 has nothing");
        recorder.still("Brokers 1 and 2 now have the log of broker 3. `x` was acknowledged, and nobody has it.",
            "1 follows; 2 follows; 1 has z2; 2 has z2; 3 has z2; lost: x");
    }

    private static void keep(Brokers brokers, Recorder recorder) {
        recorder.still("Broker 2 takes over. Broker 3 keeps `x`, and sends its last epoch, so that the leader can compare.",
            "2 leads epoch 1; 3 has x0; 3 to 2: Fetch from 1, last epoch 0");
        brokers.kill(2);
        recorder.still("Broker 2 is killed before it answers. So broker 3 leads, and it still has `x`.",
            "2 is killed; 3 leads epoch 2; 3 has x0; lost: nothing");
        brokers.send("z");
        brokers.pass(1);
        brokers.restart(1);
        recorder.still("Broker 3 appends `z`, and broker 1 comes back. Their logs are equally long, but end in different epochs.",
            "3 has x0 z2; 1 has x0 y0; 1 to 3: Fetch from 2, last epoch 0");
        recorder.step("The leader compares the epochs. In its own log, epoch 0 ends at offset 1, so the logs differ from there.",
            "3 to 1: epoch 0 ends at 1; 1 has x0 y0");
        recorder.still("Told that epoch 0 ends at 1, broker 1 removes `y`, which was never acknowledged. It keeps `x`.",
            "1 has x0; 1 to 3: Fetch from 1, last epoch 0");
        brokers.restart(2);
        recorder.step("Broker 2 comes back, too, and has nothing to remove. Both copy `z`, and all three still have `x`.",
            "1 has x0 z2; 2 has x0 z2; 3 has x0 z2; lost: nothing");
    }
}
