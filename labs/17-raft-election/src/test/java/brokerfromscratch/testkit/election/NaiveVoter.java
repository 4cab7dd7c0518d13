package brokerfromscratch.testkit.election;

import static minibroker.election.QuorumState.NOBODY;

import minibroker.election.ElectionState;

/** The election with which lab 17 begins. It works as long as no message is late. */
final class NaiveVoter implements Voter {
    private final int voterCount;
    private int epoch;
    private int controllerId = NOBODY;
    private int votes;

    NaiveVoter(int voterCount, int epoch) {
        this.voterCount = voterCount;
        this.epoch = epoch;
    }

    // tag::naive[]
    /** This broker sees no controller, so it asks for votes in the next epoch. */
    public void becomeCandidate() {
        observeEpoch(epoch + 1);
        votes = 1;
    }

    /** Another broker asks for a vote. It gets one if there is no controller. */
    public boolean vote(int candidateId, int candidateEpoch) {
        observeEpoch(candidateEpoch);
        return candidateEpoch == epoch && controllerId == NOBODY;
    }
    // end::naive[]

    @Override
    public void countVote(int voterId, int votedEpoch) {
        if (votedEpoch == epoch) {
            votes++;
        }
    }

    @Override
    public void observeEpoch(int otherEpoch) {
        if (otherEpoch > epoch) {
            epoch = otherEpoch;
            controllerId = NOBODY;
            votes = 0;
        }
    }

    @Override
    public void observeController(int id, int controllerEpoch) {
        observeEpoch(controllerEpoch);
        if (controllerEpoch == epoch) {
            controllerId = id;
        }
    }

    @Override
    public ElectionState state() {
        return new ElectionState(epoch, NOBODY, votes > voterCount / 2);
    }
}
