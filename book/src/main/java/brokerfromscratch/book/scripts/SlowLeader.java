package brokerfromscratch.book.scripts;

import static brokerfromscratch.recording.Choice.right;
import static brokerfromscratch.recording.Choice.wrong;

import brokerfromscratch.recording.Recorder;
import brokerfromscratch.recording.Recording;
import brokerfromscratch.recording.Recording.Run;
import brokerfromscratch.testkit.controller.ClusterByHand;

/** Chapter 15: the moves of {@code lab break 15}, and then the old leader continues. */
final class SlowLeader {
    private SlowLeader() {}

    static Recording recording() {
        return new Recording("A leader that was only slow", run(true), run(false));
    }

    private static Run run(boolean isNaive) {
        var brokers = new ClusterByHand(isNaive);
        var recorder = new Recorder(wanted -> brokers.scene());
        brokers.pause(2);
        recorder.step("Broker 1 leads. Broker 2 falls silent, and the controller counts the seconds.",
            "1 leads epoch 0; 2 follows; controller: silent: 2 for 0 s; controller: leader: 1, in sync: 1, 2, 3");
        brokers.seconds(10);
        recorder.step("Ten seconds are too long. The controller fences broker 2, so it is no longer in sync.",
            "2 is fenced; controller: silent: 2 for 10 s; controller: leader: 1, in sync: 1, 3");
        brokers.send("a");
        recorder.still("Brokers 1 and 3 store the reading `a`, and it is acknowledged.",
            "1 has a0; 2 has nothing; 3 has a0; acknowledged: a");
        brokers.pause(1);
        recorder.step("A long garbage collection stops the leader. To the controller, slow and dead look the same.",
            "1 leads epoch 0; controller: silent: 1 for 0 s, 2 for 10 s");
        brokers.resume(2);
        recorder.still("Broker 2 continues, and is available again. It has not copied anything yet.",
            "2 follows; 2 is not in sync; 2 has nothing");
        var question = "Ten more seconds pass, and broker 1 is still silent. Who leads then?";
        if (isNaive) {
            recorder.ask(question,
                wrong("Still 1", "It is alive, but the controller sees only its silence, which exceeds the limit."),
                right("Broker 2", "This controller does not look at its list of in-sync replicas."),
                wrong("Broker 3", "That would be the good choice. But this controller takes the first that is available."));
        } else {
            recorder.ask(question,
                wrong("Still 1", "It is alive, but the controller sees only its silence, which exceeds the limit."),
                wrong("Broker 2", "It is available, but it is not on the list, so it may lack acknowledged readings."),
                right("Broker 3", "It is the only one that is both available and in sync."));
        }
        brokers.seconds(10);
        if (isNaive) {
            lose(brokers, recorder);
        } else {
            keep(brokers, recorder);
        }
        return recorder.run(isNaive ? "First available" : "First in sync");
    }

    private static void lose(ClusterByHand brokers, Recorder recorder) {
        recorder.still("The controller fences broker 1, and elects the first available replica: broker 2, which lacks `a`.",
            "controller: silent: 1 for 10 s; 1 is fenced; 2 leads epoch 1; 2 has nothing; lost: a");
        brokers.resume(1);
        recorder.step("Broker 1 was only slow, and continues. But its epoch is over, so it is a follower now.",
            "1 follows; 1 has a0; 2 leads epoch 1");
        brokers.copy(1);
        brokers.copy(3);
        recorder.still("The followers make their logs equal to the leader's. No broker has crashed, and `a` is gone.",
            "1 has nothing; 2 has nothing; 3 has nothing; lost: a");
    }

    private static void keep(ClusterByHand brokers, Recorder recorder) {
        recorder.still("The controller fences broker 1, and elects from its list of in-sync replicas: broker 3, which has `a`.",
            "controller: leader: 3, in sync: 3; 1 is fenced; 2 is not in sync; 3 leads epoch 1; 3 has a0; lost: nothing");
        brokers.resume(1);
        recorder.step("Broker 1 was only slow, and continues. But its epoch is over, so it is a follower now.",
            "1 follows; 1 has a0; 3 leads epoch 1");
        brokers.copy(1);
        brokers.copy(2);
        recorder.still("The followers make their logs equal to the leader's. Replacing a living leader has lost nothing.",
            "1 has a0; 2 has a0; 3 has a0; lost: nothing");
    }
}
