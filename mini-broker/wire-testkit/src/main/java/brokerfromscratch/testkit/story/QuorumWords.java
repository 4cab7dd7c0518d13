package brokerfromscratch.testkit.story;

import org.apache.kafka.common.message.BeginQuorumEpochRequestData;
import org.apache.kafka.common.message.VoteRequestData;
import org.apache.kafka.common.message.VoteResponseData;

/** The part of {@link RequestWords} for the election of the controller. */
final class QuorumWords {
    private QuorumWords() {
    }

    static String candidacy(VoteRequestData vote) {
        var asked = vote.topics().get(0).partitions().get(0);
        return "for %d in epoch %d%s".formatted(asked.replicaId(), asked.replicaEpoch(), asked.preVote() ? "? (pre-vote)" : "");
    }

    /** A voter compares this with the end of its own log. */
    static String logEnd(VoteRequestData vote) {
        var asked = vote.topics().get(0).partitions().get(0);
        return "its log ends at %d in epoch %d".formatted(asked.lastOffset(), asked.lastOffsetEpoch());
    }

    static String answer(VoteResponseData vote) {
        var answer = vote.topics().get(0).partitions().get(0);
        return (answer.voteGranted() ? "yes" : "no") + ", epoch " + answer.leaderEpoch()
            + (answer.leaderId() < 0 ? "" : ", " + answer.leaderId() + " leads");
    }

    static String announcement(BeginQuorumEpochRequestData begin) {
        var told = begin.topics().get(0).partitions().get(0);
        return "%d: %d leads".formatted(told.leaderEpoch(), told.leaderId());
    }
}
