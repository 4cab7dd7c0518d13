package brokerfromscratch.book.scripts;

import static brokerfromscratch.recording.Choice.right;
import static brokerfromscratch.recording.Choice.wrong;

import brokerfromscratch.book.scenes.Members.Activity;
import brokerfromscratch.recording.Recorder;
import brokerfromscratch.recording.Recording;
import minibroker.assignment.RangeStrategy;

/** Chapter 07: a member sleeps through a rebalance, and is fenced. */
final class LateMember {
    private LateMember() {}

    static Recording recording() {
        var group = new ClassicMembers(2, new RangeStrategy());
        var recorder = new Recorder(group);
        group.heartbeat(1);
        group.heartbeat(2);
        recorder.step("`m1` and `m2` read three partitions each, and send their heartbeats.",
            "m1 owns 0 1 2; m2 owns 3 4 5; m1 gets OK; m2 gets OK");
        group.set(1, Activity.PAUSED);
        group.seconds(42);
        recorder.step("`m1`'s laptop is closed. For 42 seconds, only `m2` sends heartbeats, and nothing changes.",
            "m1 is paused; m2 gets OK; coordinator has generation 1, members m1 m2");
        group.seconds(3);
        recorder.step("After 45 seconds, the coordinator removes `m1`, and tells `m2` to join again.",
            "coordinator has generation 1, members m2; m2 gets join again");
        group.join(2);
        group.sync(2);
        recorder.still("In generation 2, `m2` reads all partitions. `m1` is still paused, and does not know.",
            "m2 knows generation 2; m2 owns 0 1 2 3 4 5; m1 is paused; m1 knows generation 1; m1 owns 0 1 2");
        group.set(1, Activity.RUNNING);
        recorder.still("`m1` wakes up, and goes on with the readings that it had fetched. Three partitions have two readers.",
            "m1 is reading; m2 is reading; two owners: 0 1 2");
        recorder.ask("`m1` has finished these readings, and commits their offsets. Does the coordinator store them?",
            wrong("Yes", "The work is done, but `m2` may be further by now. The commit could set it back."),
            right("No", "The commit names its member and generation, so the coordinator sees that it is too late."));
        group.commit(1);
        recorder.still("The commit is rejected, because `m1` is not in the current generation. So `m1` drops its partitions.",
            "m1 sends commit generation 1; m1 gets unknown member; m1 owns nothing; two owners: nothing");
        group.join(1);
        group.heartbeat(2);
        group.join(2);
        group.sync(1, 2);
        recorder.still("`m1` joins as a new member, and gets its share of generation 3.",
            "m1 knows generation 3; m1 owns 0 1 2; m2 owns 3 4 5");
        return new Recording("A member comes back late", recorder.run(""));
    }
}
