package minibroker.quorum;

import minibroker.election.QuorumState;
import org.apache.kafka.common.protocol.Errors;

/**
 * The response to a {@link FetchPosition}, without its records.
 *
 * @param error         not NONE if the receiver does not lead in the follower's epoch
 * @param epoch         the epoch of the receiver
 * @param leaderId      the leader that it knows, or {@link QuorumState#NOBODY}
 * @param highWatermark {@link LeaderState#UNKNOWN} until the leader has committed a record of its own epoch
 * @param match         how the follower's log compares with the leader's; without meaning after an error
 */
record FetchAnswer(Errors error, int epoch, int leaderId, long highWatermark, LogMatch match) {
    static FetchAnswer refused(Errors error, QuorumState state) {
        return new FetchAnswer(error, state.epoch(), state.leaderId(), LeaderState.UNKNOWN, LogMatch.matching());
    }
}
