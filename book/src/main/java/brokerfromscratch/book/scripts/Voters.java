package brokerfromscratch.book.scripts;

import brokerfromscratch.recording.Ballots;
import brokerfromscratch.recording.Ballots.Voter;
import brokerfromscratch.recording.Message;
import brokerfromscratch.recording.Scene;
import brokerfromscratch.recording.Stage;
import brokerfromscratch.testkit.election.VotersByHand;
import brokerfromscratch.testkit.election.VotersByHand.Vote;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Shows the latest election among the three brokers of {@code lab jshell 17}. A script directs these itself. */
record Voters(VotersByHand brokers) implements Stage {
    @Override
    public Scene next(Predicate<Scene> isWanted) {
        var epoch = brokers.votes().stream().mapToInt(Vote::epoch).max().orElse(0);
        var messages = brokers.onTheWay().stream().map(each -> new Message(each.from(), each.to(), switch (each.kind()) {
            case VOTE_REQUEST -> "request";
            case VOTE -> "vote";
            case NO_VOTE -> "no vote";
            case CONTROLLER -> "I won";
        }));
        return new Ballots(epoch, Stream.of(1, 2, 3).map(id -> voter(id, epoch)).toList(), messages.toList());
    }

    private Voter voter(int id, int epoch) {
        return new Voter(id, brokers.controllers().getOrDefault(epoch, new TreeSet<>()).contains(id),
            brokers.votes().stream().filter(vote -> vote.voter() == id && vote.epoch() == epoch).map(Vote::candidate).toList());
    }
}
