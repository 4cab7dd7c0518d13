package brokerfromscratch.book.scripts;

import static brokerfromscratch.recording.Choice.right;
import static brokerfromscratch.recording.Choice.wrong;

import brokerfromscratch.recording.Recorder;
import brokerfromscratch.recording.Recording;
import brokerfromscratch.recording.Recording.Run;
import brokerfromscratch.testkit.election.VotersByHand;
import brokerfromscratch.testkit.election.VotersByHand.Listener;
import java.util.Map;

/** Chapter 17: one broker decides between two candidates of the same epoch. */
final class TwoCandidates {
    private TwoCandidates() {}

    static Recording recording() {
        return new Recording("Two brokers ask at the same time", run(true), run(false));
    }

    private static Run run(boolean isNaive) {
        var brokers = isNaive ? VotersByHand.naive(Listener.NONE) : VotersByHand.electing(Listener.NONE);
        var recorder = new Recorder(new TimedVoters(brokers, Map.of(1, 1_200, 2, 1_300, 3, 1_900)));
        recorder.step("There is no controller. Each broker waits for one until its timer, the small clock, runs out.",
            "1 has a timer of 0.4 s; 2 has a timer of 0.5 s; 3 has a timer of 1.1 s");
        recorder.step("Time is up for broker 1. It begins epoch 1, votes for itself, asks the others, and restarts its timer.",
            "1 is a candidate; 1 to 2: request; 1 to 3: request; 2 has a timer of 0.1 s; winners of epoch 1: nobody");
        recorder.still("Before that request arrives, the timer of broker 2 runs out, too. Both need one more vote for epoch 1.",
            "1 voted for 1; 2 voted for 2; 2 to 3: request; winners of epoch 1: nobody");
        brokers.lose(1, 2);
        brokers.lose(2, 1);
        brokers.deliver(1, 3);
        recorder.step("Their requests to each other are lost. Broker 3 votes for broker 1, and restarts its own timer.",
            "3 voted for 1; 3 to 1: vote; 3 has a timer of 1.9 s");
        brokers.deliver(3, 1);
        recorder.still("With the vote of broker 3, broker 1 has won. The news is on its way.",
            "3 voted for 1; winners of epoch 1: 1; 1 to 2: I won; 1 to 3: I won");
        var question = "The request of broker 2 reaches broker 3 before that news. What is the answer?";
        if (isNaive) {
            recorder.ask(question,
                right("A vote", "The naive rule does not remember a vote."),
                wrong("No vote", "That would be safe. But the naive rule does not look at its earlier vote."));
        } else {
            recorder.ask(question,
                wrong("A vote", "It knows of no controller yet, but it remembers its vote for broker 1."),
                right("No vote", "With one vote for each broker and epoch, there cannot be two majorities."));
        }
        brokers.deliver(2, 3);
        recorder.still(isNaive ? "Broker 3 knows of no controller yet, so it votes again."
            : "Broker 3 has already voted in this epoch, so it refuses.",
            "1 to 3: I won; " + (isNaive ? "3 voted for 1 and 2; 3 to 2: vote" : "3 voted for 1; 3 to 2: no vote"));
        brokers.deliver(3, 2);
        recorder.still(isNaive ? "Broker 2 has two of three votes, too. The cluster has two controllers."
            : "Broker 2 has only its own vote. However late the news is, the epoch has one winner.",
            "winners of epoch 1: " + (isNaive ? "1 and 2" : "1"));
        return recorder.run(isNaive ? "Naive rule" : "Raft's rule");
    }
}
