package brokerfromscratch.testkit.election;

import minibroker.election.Election;
import minibroker.election.ElectionState;

/** The election code of one broker: that of the learner, or one with a mistake. {@link Election} describes the methods. */
interface Voter {
    void becomeCandidate();

    boolean vote(int candidateId, int candidateEpoch);

    void countVote(int voterId, int votedEpoch);

    void observeEpoch(int otherEpoch);

    ElectionState state();

    /** Another broker has won this epoch. */
    default void observeController(int controllerId, int controllerEpoch) {
        observeEpoch(controllerEpoch);
    }

    /** Creates the code of a broker that starts, with what it has saved. */
    @FunctionalInterface
    interface Start {
        Voter start(int brokerId, int voterCount, int epoch, int votedId);
    }

    /** Uses {@link Election}. */
    static Voter of(Election election) {
        return new Voter() {
            @Override
            public void becomeCandidate() {
                election.becomeCandidate();
            }

            @Override
            public boolean vote(int candidateId, int candidateEpoch) {
                return election.vote(candidateId, candidateEpoch);
            }

            @Override
            public void countVote(int voterId, int votedEpoch) {
                election.countVote(voterId, votedEpoch);
            }

            @Override
            public void observeEpoch(int otherEpoch) {
                election.observeEpoch(otherEpoch);
            }

            @Override
            public ElectionState state() {
                return election.state();
            }
        };
    }
}
