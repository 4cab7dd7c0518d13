package brokerfromscratch.book.scripts;

import static brokerfromscratch.recording.Choice.right;
import static brokerfromscratch.recording.Choice.wrong;

import brokerfromscratch.recording.Recorder;
import brokerfromscratch.recording.Recording;
import brokerfromscratch.testkit.replication.ReplicatedPartition;

/** The front page: what is acknowledged survives its leader, and what is not may disappear. */
final class KilledLeader {
    private KilledLeader() {}

    static Recording recording() {
        var brokers = new Brokers(13, ReplicatedPartition::comparingEpochs);
        var recorder = new Recorder(brokers);
        brokers.send("x");
        recorder.step("Three brokers keep copies of one log. Their leader has just got the record `x`, and sends it on.",
            "1 leads epoch 0; 1 has x0; 1 to 2: x, high watermark 0; 1 to 3: x, high watermark 0");
        recorder.step("The followers store `x`, and ask for more. So the leader learns that they have it.",
            "2 has x0; 3 has x0; 2 to 1: Fetch from 1, last epoch 0; 3 to 1: Fetch from 1, last epoch 0");
        recorder.step("The leader moves its high watermark past `x`, and acknowledges it: the producer is told that it is safe.",
            "1 has high watermark 1; acknowledged: x");
        brokers.cut(1);
        brokers.send("y");
        recorder.still("The leader's network fails. It stores `y`, but nobody can copy it, so only `x` is acknowledged.",
            "1 is cut off; 1 has x0 y0; 2 has x0; 3 has x0; acknowledged: x");
        brokers.kill(1);
        recorder.step("Broker 1 is killed, and broker 2 takes over. Each new leader gets a new number, its epoch.",
            "1 is killed; 2 leads epoch 1");
        brokers.send("z");
        recorder.still("The new leader stores `z`, at the offset where broker 1 has `y`. Broker 3 copies it.",
            "1 has x0 y0; 2 has x0 z1; 3 has x0 z1; acknowledged: x z");
        recorder.ask("Broker 1 comes back. What happens to `y`?",
            wrong("All copy it", "Only the leader is copied, and it has acknowledged `z` at that offset."),
            wrong("It follows z", "A broker never moves a record. Only the producer can send `y` again."),
            right("It is removed", "No promise is broken, because the producer was never told that `y` is safe."));
        brokers.restart(1);
        recorder.still("Broker 1 finds that its log differs from the leader's, and removes `y`, which was never acknowledged.",
            "1 follows; 1 has x0; acknowledged: x z");
        recorder.still("It copies `z`, and the three logs are equal again. No acknowledged record is lost.",
            "1 has x0 z1; 2 has x0 z1; 3 has x0 z1; lost: nothing");
        return new Recording("A leader is killed", recorder.run(""));
    }
}
