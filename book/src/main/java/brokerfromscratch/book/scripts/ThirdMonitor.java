package brokerfromscratch.book.scripts;

import static brokerfromscratch.recording.Choice.right;
import static brokerfromscratch.recording.Choice.wrong;

import brokerfromscratch.book.scenes.Members.Activity;
import brokerfromscratch.recording.Recorder;
import brokerfromscratch.recording.Recording;
import brokerfromscratch.recording.Recording.Run;
import minibroker.assignment.RangeStrategy;

/** Chapter 07: the events of {@code lab break 07}, with the list and with a coordinator. */
final class ThirdMonitor {
    private ThirdMonitor() {}

    static Recording recording() {
        return new Recording("One monitor comes, and one dies", list(), coordinator());
    }

    private static Run list() {
        var group = new ListGroup();
        var recorder = new Recorder(group);
        recorder.step("`m1` and `m2` know the same list, so each partition has one reader.",
            "m1 knows m1 m2; m2 knows m1 m2; no reader: nothing; two owners: nothing");
        group.start(3);
        group.readList(3);
        recorder.step("`m3` adds itself to the list, and takes its share immediately. Partitions 2 and 5 have two readers.",
            "the list has m1 m2 m3; m3 owns 2 5; two owners: 2 5");
        recorder.ask("`m1` is the first to learn about `m3`. Does each partition still have a reader after that?",
            wrong("Yes", "Each list covers all partitions, but only if all monitors use the same one."),
            right("No", "Shares that come from different lists do not fit together."));
        group.readList(1);
        recorder.still("`m1` follows the new list, and `m2` the old one. Both leave partition 4 to the other.",
            "m1 knows m1 m2 m3; m2 knows m1 m2; no reader: 4");
        group.readList(1, 3);
        recorder.step("`m2` is late. The others read the list again, but it cannot tell them who still uses the old one.",
            "m2 knows m1 m2; no reader: 4; two owners: 3 5");
        group.readList(2);
        recorder.step("At last, `m2` reads the list, too. Each partition has one reader again.",
            "m2 knows m1 m2 m3; no reader: nothing; two owners: nothing");
        group.readList(1, 2, 3);
        recorder.step("It stays that way as long as nobody comes or goes.", "no reader: nothing; two owners: nothing");
        group.set(1, Activity.KILLED);
        recorder.step("`m1` is killed.", "m1 is killed; no reader: 0 3");
        group.readList(2, 3);
        recorder.still("`m1` cannot remove itself from the list, so nobody ever reads partitions 0 and 3 again.",
            "the list has m1 m2 m3; no reader: 0 3");
        return recorder.run("With a list");
    }

    private static Run coordinator() {
        var group = new ClassicMembers(3, new RangeStrategy());
        var recorder = new Recorder(group);
        recorder.step("`m1` and `m2` are the members of generation 1, and read three partitions each.",
            "coordinator has generation 1, members m1 m2; m1 owns 0 1 2; m2 owns 3 4 5");
        group.start(3);
        recorder.step("`m3` asks to join. The coordinator does not answer yet, so `m3` reads nothing.",
            "m3 sends JoinGroup; m3 gets nothing; m3 owns nothing");
        recorder.ask("`m1` is the first to learn about `m3`. Which of its partitions does it give up immediately?",
            wrong("None", "The next chapter allows that. Here, a member stops reading before it joins again."),
            wrong("One, for m3", "In the end, it has one fewer. But now it cannot know which one will move."),
            right("All three", "The new assignment does not exist yet, and any partition may move."));
        group.heartbeat(1);
        recorder.step("The answer to its heartbeat tells `m1` to join again. So it stops reading all its partitions.",
            "m1 gets join again; m1 owns nothing; no reader: 0 1 2");
        group.join(1);
        group.seconds(2);
        recorder.still("`m1` and `m3` have asked to join, and get no answer. `m2` is late, and still reads.",
            "m1 sends JoinGroup; m1 gets nothing; m3 sends JoinGroup; m3 gets nothing; m2 is reading");
        group.heartbeat(2);
        group.join(2);
        recorder.still("`m2` stops and joins, too. Nobody reads, so generation 2 can begin. `m1` is its leader.",
            "m1 gets generation 2 you lead; m2 gets generation 2; m3 gets generation 2; no reader: 0 1 2 3 4 5");
        group.sync(2, 3, 1);
        recorder.still("All ask for their partitions. The leader's request says who gets what, and the coordinator passes it on.",
            "m1 sends SyncGroup assignments; m1 gets read 0 1; m2 gets read 2 3; m3 gets read 4 5");
        group.set(1, Activity.KILLED);
        recorder.step("`m1` is killed. The coordinator does not know that yet.",
            "m1 is killed; coordinator has generation 2, members m1 m2 m3; no reader: 0 1");
        group.seconds(45);
        group.join(2, 3);
        group.sync(3, 2);
        recorder.still("No more heartbeats come from `m1`. After another rebalance, the others have its partitions.",
            "m1 is killed; coordinator has generation 3, members m2 m3; m2 owns 0 1 2; m3 owns 3 4 5");
        return recorder.run("With a coordinator");
    }
}
