package brokerfromscratch.testkit.story;

import org.apache.kafka.common.message.BeginQuorumEpochRequestData;
import org.apache.kafka.common.message.VoteRequestData;
import org.apache.kafka.common.message.VoteResponseData;
import org.apache.kafka.common.requests.RequestHeader;

/** The part of {@link RequestWords} for the election of the controller. */
final class QuorumWords {
    private QuorumWords() {
    }

    /** Returns true if a Vote with this header is no part of an election, and only asks a node for its epoch. */
    static boolean isForAdminRequest(RequestHeader header) {
        return header.clientId().endsWith("-reads");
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
        return (vote.topics().get(0).partitions().get(0).voteGranted() ? "yes, " : "no, ") + epoch(vote);
    }

    static String epoch(VoteResponseData vote) {
        var answer = vote.topics().get(0).partitions().get(0);
        return "epoch " + answer.leaderEpoch() + (answer.leaderId() < 0 ? "" : ", " + answer.leaderId() + " leads");
    }

    static String announcement(BeginQuorumEpochRequestData begin) {
        var told = begin.topics().get(0).partitions().get(0);
        return "%d: %d leads".formatted(told.leaderEpoch(), told.leaderId());
    }
}
