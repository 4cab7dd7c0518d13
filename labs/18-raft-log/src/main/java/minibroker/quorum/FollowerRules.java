package minibroker.quorum;

import static minibroker.runtime.TodoError.todo;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Consumer;
import minibroker.election.OffsetAndEpoch;

/**
 * Makes the log of a follower equal to the leader's. {@link Follower} sends the requests, and drops answers of older epochs.
 *
 * <p><b>Invariant:</b> a follower reports only records that are on its disk, and commits only records that the leader has, too.
 *
 * @param log          the follower's log
 * @param loadSnapshot begins to download the snapshot with this end. When it is complete, it replaces the log
 */
public record FollowerRules(ReplicatedLog log, Consumer<OffsetAndEpoch> loadSnapshot) {
    /**
     * Acts on the leader's answer to a fetch.
     *
     * @param records       the next records if the logs match; there may be none
     * @param highWatermark of the leader's log, or {@link LeaderState#UNKNOWN}. Every kind of answer has it
     */
    public void follow(LogMatch match, ByteBuffer records, long highWatermark) throws IOException {
        throw todo("Lab 18, step 3: three kinds of answers. After which of them is the high watermark true for your log, too?");
    }

    /**
     * Returns the end of the log for the next fetch. If the log is not on disk yet, this begins to force it and returns empty. It
     * is called again when the disk has finished.
     */
    public Optional<OffsetAndEpoch> nextFetch() {
        throw todo("Lab 18, step 3: what does the leader conclude from your next fetch?");
    }
}
