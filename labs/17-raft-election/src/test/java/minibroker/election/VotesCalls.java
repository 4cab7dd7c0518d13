package minibroker.election;

import brokerfromscratch.testkit.random.From;
import brokerfromscratch.testkit.random.UpTo;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.IntStream;

/** The random calls of step 1. Voter 0 is this broker, and the others have the next ids. Epochs count from the current one. */
public final class VotesCalls {
    private final Set<Integer> candidacies = new HashSet<>();
    private final int nodeId;
    private final int voterCount;
    private Election election;

    public VotesCalls(@UpTo(1_000_000) int nodeId, @From(1) @UpTo(6) int voterCount, @UpTo(1_000_000) int epoch) {
        this.nodeId = nodeId;
        this.voterCount = voterCount;
        election = new Election(nodeId, voterCount, epoch, QuorumState.NOBODY);
    }

    public void becomeCandidate() {
        election.becomeCandidate();
        candidacies.add(election.state().epoch());
    }

    /** Returns false if the voter has this vote already, because only the code review says what the answer is then. */
    public boolean vote(@From(1) @UpTo(3) int voter, @From(-1) @UpTo(2) int epochsAhead) {
        var state = election.state();
        return voter < voterCount && state.epoch() + epochsAhead > 0 && election.vote(nodeId + voter, state.epoch() + epochsAhead)
            && !(epochsAhead == 0 && state.votedId() == nodeId + voter);
    }

    /** Does nothing unless this broker has been a candidate in that epoch since its start. */
    public void countVote(@From(1) @UpTo(4) int voter, @UpTo(1) int epochsAgo) {
        if (voter < voterCount && candidacies.contains(election.state().epoch() - epochsAgo)) {
            election.countVote(nodeId + voter, election.state().epoch() - epochsAgo);
        }
    }

    /** So many voters vote for this broker, one after the other. */
    public void countVotes(@UpTo(4) int voters) {
        IntStream.rangeClosed(1, voters).forEach(voter -> countVote(voter, 0));
    }

    public void observeEpoch(@From(-2) @UpTo(1) int epochsAhead) {
        election.observeEpoch(Math.max(0, election.state().epoch() + epochsAhead));
    }

    /** A single voter is not restarted, because it may or may not count its saved vote. */
    public void restart() {
        if (voterCount > 1) {
            candidacies.clear();
            election = new Election(nodeId, voterCount, election.state().epoch(), election.state().votedId());
        }
    }

    @Override
    public String toString() {
        var state = election.state();
        return "epoch " + state.epoch() + ", votedId " + state.votedId() + ", hasWon " + state.hasWon();
    }
}
