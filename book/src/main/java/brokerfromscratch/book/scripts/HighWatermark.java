package brokerfromscratch.book.scripts;

import static brokerfromscratch.recording.Choice.right;
import static brokerfromscratch.recording.Choice.wrong;

import brokerfromscratch.recording.Recorder;
import brokerfromscratch.recording.Recording;
import brokerfromscratch.testkit.replication.ReplicatedPartition;

/** Chapter 13: the high watermark waits for all in-sync replicas, and only for them. */
final class HighWatermark {
    private HighWatermark() {}

    static Recording recording() {
        var brokers = new Brokers(14, ReplicatedPartition::truncatingToHighWatermark).withActors();
        var recorder = new Recorder(brokers);
        brokers.send("x");
        recorder.step("The producer sends the reading `x`. The leader appends it, and answers the followers' Fetch from 0.",
            "producer: waits for x; 1 has x0; 1 to 2: x, high watermark 0; 1 to 3: x, high watermark 0");
        recorder.still("The followers append `x`. Their next Fetch is from 1, so the leader will know that they have it.",
            "2 has x0; 3 has x0; 2 to 1: Fetch from 1; 3 to 1: Fetch from 1; acknowledged: nothing");
        recorder.still("All on the in-sync list have `x`, so it is committed. Only the leader and the producer know that.",
            "controller: in sync: 1, 2, 3; producer: waits for nothing; "
                + "1 has high watermark 1; acknowledged: x; 2 has high watermark 0; 3 has high watermark 0");
        brokers.cut(3);
        brokers.send("y");
        recorder.step("The network of broker 3 fails. Broker 2 gets the reading `y`, and with it the new high watermark.",
            "3 is cut off; 3 has x0; 2 has x0 y0; 2 has high watermark 1");
        brokers.pass(1_000);
        recorder.still("A second later, two brokers have `y`. But broker 3 is on the list, too, so the producer must wait.",
            "1 has x0 y0; 2 has x0 y0; 1 has high watermark 1; controller: in sync: 1, 2, 3; producer: waits for y");
        recorder.ask("Broker 3 never comes back. What happens to `y` in the end?",
            wrong("It waits forever", "It does wait, but only while broker 3 is on the list, and the list can change."),
            wrong("It is removed", "A leader never removes a record because a follower lacks it."),
            right("It is committed", "It needs all in-sync replicas, not all replicas. So first, the list must change."));
        recorder.step("After some seconds, the leader reports that broker 3 lags, and the controller removes it from the list.",
            "controller: in sync: 1, 2; 3 is not in sync; 1 has high watermark 1; producer: waits for y");
        recorder.still("Broker 3 has left the list. All who remain have `y`, so it is committed, and the producer is told.",
            "3 is not in sync; 1 has high watermark 2; acknowledged: x y; producer: waits for nothing");
        return new Recording("Two readings are committed", recorder.run(""));
    }
}
