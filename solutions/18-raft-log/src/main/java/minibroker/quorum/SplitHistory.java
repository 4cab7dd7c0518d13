package minibroker.quorum;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import minibroker.election.OffsetAndEpoch;
import minibroker.runtime.EventLoop;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.protocol.types.RawTaggedField;

/**
 * Ends a node that has proof of two histories of the metadata. Raft assumes that no node forgets what it has stored. A node that
 * was restored from a backup has, and together with one that is behind, it can elect a leader that lacks committed records.
 * No node can know which history the operator wants, so both the leader and the follower end.
 *
 * <p>Both histories count the same epochs, so equal offsets and epochs prove nothing here. Therefore a Fetch also says when its
 * last epoch began, in a tagged field of our own: the timestamp of the epoch's first record, as an int64.
 */
final class SplitHistory {
    private static final int TAG = 10_000;                     // Kafka numbers its own tags from 0
    private static final long TIME_TO_ANSWER_MS = 100;

    private final QuorumLog log;
    private final EventLoop loop;

    SplitHistory(QuorumLog log, EventLoop loop) {
        this.log = log;
        this.loop = loop;
    }

    /** Adds the beginning of its last epoch to a Fetch of this node, if the log still has that record. */
    void addTo(FetchPartition fetch) {
        log.beganMs(fetch.lastFetchedEpoch()).ifPresent(ms ->
                fetch.unknownTaggedFields().add(new RawTaggedField(TAG, ByteBuffer.allocate(Long.BYTES).putLong(ms).array())));
    }

    /** Returns true if a follower's log belongs to another history than the log of this leader, and then ends this node. */
    boolean isProvenBy(FetchPartition fetch, int followerId) {
        var isOtherEpoch = log.beganMs(fetch.lastFetchedEpoch()).filter(ms -> fetch.unknownTaggedFields().stream()
                .anyMatch(field -> field.tag() == TAG && ByteBuffer.wrap(field.data()).getLong() != ms)).isPresent();
        var lacksCommitted = log.endOf(fetch.lastFetchedEpoch()).map(OffsetAndEpoch::offset)
                .filter(end -> end < fetch.highWatermark() && fetch.highWatermark() <= fetch.fetchOffset()).isPresent();
        if (isOtherEpoch || lacksCommitted) {
            loop.schedule(TIME_TO_ANSWER_MS,
                    () -> end(loop, "node " + followerId + " has committed metadata that this one lacks"));
        }
        return isOtherEpoch || lacksCommitted;
    }

    /** Ends the event loop. An exception of the caller would only close a connection. */
    static void end(EventLoop loop, String evidence) {
        loop.submit(() -> {
            throw new UncheckedIOException("the cluster has split", new IOException(evidence + ", probably because a node was "
                    + "restored from a backup or has lost its disk; stop all nodes, and see \"Restore\" in OPERATIONS.md"));
        });
    }
}
