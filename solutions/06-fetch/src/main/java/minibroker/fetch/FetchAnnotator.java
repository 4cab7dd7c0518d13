package minibroker.fetch;

import org.apache.kafka.common.message.FetchResponseData.PartitionData;

/**
 * Adds fields of later layers to the response for a partition: in lab 14 the point where the follower's log diverges from
 * ours, in lab 22 the aborted transactions. Called on the loop's thread.
 */
public interface FetchAnnotator {
    /** Adds nothing. */
    FetchAnnotator NONE = (request, answer) -> {};

    /**
     * Returns true if the client's log diverges from ours. Then its offset counts records that we do not have, so it is neither
     * progress nor out of range. The client gets an immediate response without records, in which {@link #annotate} sets the point
     * of divergence. Called before the log is read.
     */
    default boolean parted(FetchRequestView request) {
        return false;
    }

    /**
     * Returns how many bytes of the partition the client may get now, in addition to the limits of its request. With 0 it gets no
     * records, not even the first batch. Called before the log is read, and only if the request has room for a batch.
     */
    default int maxBytes(FetchRequestView request) {
        return Integer.MAX_VALUE;
    }

    /**
     * Returns true if the client must not get the first part of a batch, which it would drop and request again. Called only when
     * the records have reached a limit.
     */
    default boolean needsCompleteBatches(FetchRequestView request) {
        return false;
    }

    /** Adds fields to a response without an error. Called after its records were selected. */
    void annotate(FetchRequestView request, PartitionData answer);

    /** Returns an annotator that adds the fields of both. */
    default FetchAnnotator andThen(FetchAnnotator other) {
        var first = this;
        return new FetchAnnotator() {
            @Override
            public boolean parted(FetchRequestView request) {
                return first.parted(request) || other.parted(request);
            }

            @Override
            public int maxBytes(FetchRequestView request) {
                return Math.min(first.maxBytes(request), other.maxBytes(request));
            }

            @Override
            public boolean needsCompleteBatches(FetchRequestView request) {
                return first.needsCompleteBatches(request) || other.needsCompleteBatches(request);
            }

            @Override
            public void annotate(FetchRequestView request, PartitionData answer) {
                first.annotate(request, answer);
                other.annotate(request, answer);
            }
        };
    }
}
