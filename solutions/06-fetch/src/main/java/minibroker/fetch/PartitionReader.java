package minibroker.fetch;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import minibroker.log.LogOffsets;
import minibroker.log.PartitionLog;
import minibroker.produce.Partitions;
import minibroker.record.BatchFormat;
import minibroker.segment.DamagedFileException;
import minibroker.segment.Segment;
import minibroker.segment.SegmentSlice;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads from one partition for a Fetch. It first checks whether the request is valid; the order of these checks is part of the
 * protocol.
 *
 * <pre>
 *   logStartOffset ........ fetchOffset ........ bound of the role ........ logEndOffset
 *                               └──── the response ────┘
 * </pre>
 */
final class PartitionReader {
    private static final Logger log = LoggerFactory.getLogger(PartitionReader.class);

    /**
     * The result for one partition. Its slice holds a reference to the file until {@link #release}.
     *
     * @param cannotGrow true if waiting would not add records: the client's log diverges from ours, or it reads an old segment
     */
    record Reading(Errors error, LogOffsets offsets, Optional<SegmentSlice> slice, boolean cannotGrow) {
        static Reading failed(Errors error) {
            return new Reading(error, null, Optional.empty(), false);
        }

        static Reading of(LogOffsets offsets, Optional<SegmentSlice> slice) {
            return new Reading(Errors.NONE, offsets, slice, false);
        }

        /** True if the client must get this immediately, even if there are too few bytes. */
        boolean isUrgent() {
            return error != Errors.NONE || cannotGrow;
        }

        int sizeInBytes() {
            return slice.map(SegmentSlice::size).orElse(0);
        }

        void release() {
            slice.ifPresent(s -> s.file().release());
        }
    }

    private final Partitions partitions;
    private final FetchAnnotator annotator;
    private final Map<TopicIdPartition, String> lastLogged = new LinkedHashMap<>();  // the last error in the log

    PartitionReader(Partitions partitions, FetchAnnotator annotator) {
        this.partitions = partitions;
        this.annotator = annotator;
    }

    /** True if this client really has all records before its offset. */
    boolean isValid(FetchRequestView asked) {
        return refusal(asked).isEmpty();
    }

    /** Returns the response that is sent instead of records, if the request is not valid. Checks the leader first. */
    private Optional<Reading> refusal(FetchRequestView asked) {
        var here = partitions.find(asked.partition());
        var error = here.isEmpty() ? Errors.NOT_LEADER_OR_FOLLOWER : here.get().leaderError(asked.currentLeaderEpoch());
        if (error != Errors.NONE) {
            return Optional.of(Reading.failed(error));
        }
        var offsets = here.get().log().offsets();
        if (annotator.parted(asked)) {
            return Optional.of(new Reading(Errors.NONE, offsets, Optional.empty(), true));
        }
        return isInRange(asked.fetchOffset(), offsets) ? Optional.empty()
                : Optional.of(Reading.failed(Errors.OFFSET_OUT_OF_RANGE));
    }

    /** True if a client may fetch from this offset. The end of the log is in range: the next record will be there. */
    static boolean isInRange(long fetchOffset, LogOffsets offsets) {
        return offsets.logStartOffset() <= fetchOffset && fetchOffset <= offsets.logEndOffset();
    }

    private PartitionLog logOf(FetchRequestView asked) {
        return partitions.find(asked.partition()).orElseThrow().log();
    }

    /**
     * Reads for a client.
     *
     * @param minOneBatch return the first batch even if it is larger than {@code maxBytes}; otherwise no client could read
     *                    past it (KIP-74)
     */
    Reading read(FetchRequestView asked, int maxBytes, boolean minOneBatch) {
        return refusal(asked).orElseGet(() -> {
            var hasRoom = minOneBatch || maxBytes >= BatchFormat.HEADER_BYTES;
            var allowed = hasRoom ? annotator.maxBytes(asked) : 0;      // a throttle has only a few portions for each Fetch
            return read(logOf(asked), asked, Math.min(maxBytes, allowed), minOneBatch && allowed > 0);
        });
    }

    /**
     * Reads after the request was checked.
     *
     * @param maxBytes may be 0 or less, if other partitions have filled the response
     */
    private Reading read(PartitionLog from, FetchRequestView asked, int maxBytes, boolean minOneBatch) {
        var offsets = from.offsets();
        var bound = asked.role().bound(offsets);
        if (asked.fetchOffset() >= bound || maxBytes <= 0 && !minOneBatch) {
            return Reading.of(offsets, Optional.empty());               // no records, but no error either
        }
        try {
            var slice = from.read(asked.fetchOffset(), Math.max(0, maxBytes), minOneBatch, bound);
            if (slice.isPresent() && slice.get().size() == maxBytes && annotator.needsCompleteBatches(asked)) {
                slice = Optional.of(slice.get().completeBatches());
            }
            var hasBacklog = slice.isPresent() && maxBytes >= 0 && spansSegments(from.segments(), asked.fetchOffset(), bound);
            return new Reading(Errors.NONE, offsets, slice, hasBacklog);
        } catch (IOException e) {
            return failed(from, asked, e);
        }
    }

    /** Returns true if a segment begins between these offsets, so that one read cannot return all their records. */
    private static boolean spansSegments(List<Segment> segments, long fromOffset, long upToOffset) {
        var last = segments.size() - 1;
        while (last > 0 && segments.get(last).baseOffset() >= upToOffset) {
            last--;
        }
        return fromOffset < segments.get(last).baseOffset();
    }

    /**
     * Logs the error, but not again for each request that follows. For a damaged file the client gets CORRUPT_MESSAGE: then a
     * consumer throws an exception, as it should, because it cannot read past the damage. With KAFKA_STORAGE_ERROR it would retry
     * forever.
     */
    private Reading failed(PartitionLog from, FetchRequestView asked, IOException why) {
        if (!why.toString().equals(lastLogged.put(from.partition(), why.toString()))) {
            log.error("{} cannot be read at offset {}: {}", from.partition(), asked.fetchOffset(), why.toString());
        }
        return Reading.failed(why instanceof DamagedFileException ? Errors.CORRUPT_MESSAGE : Errors.KAFKA_STORAGE_ERROR);
    }
}
