package minibroker.log;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import minibroker.record.BatchFormat;
import minibroker.record.BatchHeader;
import minibroker.record.BatchStamp;
import minibroker.record.BatchValidator;
import org.apache.kafka.common.protocol.Errors;

/**
 * The batches of one append, from their validation until they are written.
 *
 * <pre>
 *   bytes ──▶ examine: complete? CRC? sizes? timestamps? ──▶ place: assign offsets ──▶ stamp: write the offsets into bytes
 * </pre>
 *
 * Each log has one object of this class and reuses it, so an append allocates little more than the headers.
 */
final class AppendBatches {
    private static final Optional<AppendResult> ACCEPTED = Optional.empty();

    private final List<BatchHeader> headers = new ArrayList<>(1);
    private int sizeInBytes;
    private long maxTimestamp;

    /** Returns the headers. They have their final offsets after {@link #place}. */
    List<BatchHeader> headers() {
        return headers;
    }

    /** Returns the total size of all complete batches. */
    int sizeInBytes() {
        return sizeInBytes;
    }

    /** Returns the largest timestamp of all batches. */
    long maxTimestamp() {
        return maxTimestamp;
    }

    long baseOffset() {
        return headers.get(0).baseOffset();
    }

    /** Returns the first offset after the last batch. */
    long nextOffset() {
        return headers.get(headers.size() - 1).nextOffset();
    }

    // --- validation

    /** Validates every batch. Returns a result if the append must be rejected, otherwise empty. Changes only this object. */
    Optional<AppendResult> examine(ByteBuffer bytes, AppendOrigin origin, LogSettings settings, long nowMs) {
        headers.clear();
        sizeInBytes = 0;
        maxTimestamp = -1;
        while (sizeInBytes < bytes.remaining()) {
            var position = bytes.position() + sizeInBytes;
            var finding = inspect(bytes, position, origin);
            if (finding.verdict() == BatchValidator.Verdict.TORN && origin == AppendOrigin.REPLICATION && !headers.isEmpty()) {
                break;                        // a fetch response may end inside a batch; the next one begins with it
            }
            if (!finding.isWhole()) {
                return refuse(Errors.CORRUPT_MESSAGE, finding.text());
            }
            var rejection = add(BatchHeader.read(bytes, position), origin, settings, nowMs);
            if (rejection.isPresent()) {
                return rejection;
            }
        }
        return validateTotal(origin, settings);
    }

    /** Checks the CRC only if the batch came over the network. The other batches were created by this broker. */
    private static BatchValidator.Finding inspect(ByteBuffer bytes, int position, AppendOrigin origin) {
        var available = bytes.limit() - position;
        var fromOutside = origin == AppendOrigin.CLIENT || origin == AppendOrigin.REPLICATION;
        return fromOutside || available < BatchFormat.HEADER_BYTES
                ? BatchValidator.inspect(bytes, position, bytes.limit())
                : BatchValidator.frame(BatchHeader.read(bytes, position), available);
    }

    private Optional<AppendResult> add(BatchHeader header, AppendOrigin origin, LogSettings settings, long nowMs) {
        var rejection = origin.assignsOffsets() ? validate(header, origin, settings, nowMs) : ACCEPTED;
        if (rejection.isEmpty()) {
            headers.add(header);
            sizeInBytes += header.sizeInBytes();
            maxTimestamp = Math.max(maxTimestamp, header.maxTimestamp());
        }
        return rejection;
    }

    private static Optional<AppendResult> validate(
            BatchHeader header, AppendOrigin origin, LogSettings settings, long nowMs) {
        if (header.recordCount() != header.lastOffsetDelta() + 1) {      // otherwise offsets would be skipped or used twice
            return refuse(Errors.INVALID_RECORD, "the batch has %d records, but its last offset delta is %d"
                    .formatted(header.recordCount(), header.lastOffsetDelta()));
        }
        if (header.sizeInBytes() > settings.maxMessageBytes() && origin != AppendOrigin.QUORUM) {
            return refuse(Errors.MESSAGE_TOO_LARGE, "the batch has %d bytes, but max.message.bytes is %d"
                    .formatted(header.sizeInBytes(), settings.maxMessageBytes()));
        }
        return origin == AppendOrigin.CLIENT ? validateClientBatch(header, settings, nowMs) : ACCEPTED;
    }

    /**
     * Checks the timestamps of the header only. Its maximum covers all records, but its base timestamp is that of the first
     * record, so an older record after that one is accepted. Kafka's {@code LogValidator} checks each record.
     */
    private static Optional<AppendResult> validateClientBatch(BatchHeader header, LogSettings settings, long nowMs) {
        if (header.isControl()) {
            return refuse(Errors.INVALID_RECORD, "only coordinators may write control batches");
        }
        if (settings.logAppendTime()) {
            return ACCEPTED;
        }
        if (header.maxTimestamp() - nowMs > settings.timestampAfterMaxMs()) {
            return refuse(Errors.INVALID_TIMESTAMP, "timestamp %d is more than %d ms after the broker's time %d"
                    .formatted(header.maxTimestamp(), settings.timestampAfterMaxMs(), nowMs));
        }
        if (header.baseTimestamp() >= 0 && nowMs - header.baseTimestamp() > settings.timestampBeforeMaxMs()) {
            return refuse(Errors.INVALID_TIMESTAMP, "timestamp %d is more than %d ms before the broker's time %d"
                    .formatted(header.baseTimestamp(), settings.timestampBeforeMaxMs(), nowMs));
        }
        return ACCEPTED;
    }

    private Optional<AppendResult> validateTotal(AppendOrigin origin, LogSettings settings) {
        if (headers.isEmpty()) {
            return refuse(Errors.CORRUPT_MESSAGE, "the append contains no batch");
        }
        if (origin.assignsOffsets() && sizeInBytes > settings.segmentBytes()) {
            return refuse(Errors.RECORD_LIST_TOO_LARGE, "the batches have %d bytes, but segment.bytes is %d"
                    .formatted(sizeInBytes, settings.segmentBytes()));
        }
        return ACCEPTED;
    }

    // --- offsets

    /** Assigns offsets to the batches, from {@code logEndOffset} on. On a follower, it checks the offsets that they have. */
    Optional<AppendResult> place(AppendOrigin origin, long logEndOffset, int leaderEpoch) {
        var next = logEndOffset;
        for (int i = 0; i < headers.size(); i++) {
            if (origin.assignsOffsets()) {
                headers.set(i, headers.get(i).stamped(next, leaderEpoch));
            } else if (headers.get(i).baseOffset() < next) {
                return refuse(Errors.OFFSET_OUT_OF_RANGE, "the leader sent a batch with offset %d, but the log ends at %d"
                        .formatted(headers.get(i).baseOffset(), next));
            }
            next = headers.get(i).nextOffset();
        }
        return ACCEPTED;
    }

    /** Asks the derived states about each batch. They do not know the batches before it in the same append yet. */
    Optional<AppendResult> admit(DerivedStates states, AppendOrigin origin) {
        for (int i = 0; i < headers.size(); i++) {
            switch (states.admit(headers.get(i), origin)) {
                case AppendDecision.Accepted _ -> {}
                case AppendDecision.Duplicate(var baseOffset, var endOffset, var logAppendTimeMs) -> {
                    return Optional.of(new AppendResult.Duplicate(baseOffset, endOffset, logAppendTimeMs));
                }
                case AppendDecision.Refused(var error, var message) -> {
                    return refuse(error, message);
                }
            }
        }
        return ACCEPTED;
    }

    // --- writing the offsets

    /** Writes offsets and leader epochs into the bytes, and the broker's time if {@code logAppendTime} is true. */
    void stamp(ByteBuffer bytes, boolean logAppendTime, long nowMs) {
        var position = bytes.position();
        for (int i = 0; i < headers.size(); i++) {
            var header = headers.get(i);
            BatchStamp.offset(bytes, position, header.baseOffset());
            BatchStamp.leaderEpoch(bytes, position, header.partitionLeaderEpoch());
            if (logAppendTime) {
                BatchStamp.logAppendTime(bytes, position, header.sizeInBytes(), nowMs);
                headers.set(i, BatchHeader.read(bytes, position));
                maxTimestamp = nowMs;
            }
            position += header.sizeInBytes();
        }
    }

    private static Optional<AppendResult> refuse(Errors error, String message) {
        return Optional.of(new AppendResult.Refused(error, message));
    }
}
