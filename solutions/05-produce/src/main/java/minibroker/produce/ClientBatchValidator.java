package minibroker.produce;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import minibroker.log.LogSettings;
import minibroker.record.BatchFormat;
import minibroker.record.BatchHeader;
import minibroker.record.BatchRecords;
import minibroker.record.BatchStamp;
import minibroker.record.BatchValidator;
import minibroker.record.Decompressor;
import minibroker.record.MalformedBatchException;
import org.apache.kafka.common.protocol.Errors;

/**
 * Checks a batch of a producer before it is stored, as Kafka's {@code LogValidator} does. {@link ClientRules} has the rules for
 * its header and its keys. This class checks the size and the timestamps, and that the records match the header.
 *
 * <p>Unlike this class, Kafka accepts log-append time in the header if the topic uses the producer's time, and it checks all
 * timestamps except -1.
 */
final class ClientBatchValidator {
    private static final int MAX_SHOWN_ERRORS = 3;
    private static final int MAX_LISTED_ERRORS = 1_000;                 // a small compressed batch can have a million records
    private static final int LAST_CODEC = 4;                            // zstd

    private final ByteBuffer buffer;
    private final int position;
    private final BatchHeader header;
    private final LogSettings settings;
    private final long nowMs;
    private final List<RecordError> errors = new ArrayList<>(0);
    private int invalidRecords;
    private boolean badTimestamp;
    private long largestTimestampMs = -1;

    private ClientBatchValidator(ByteBuffer buffer, LogSettings settings, long nowMs) {
        this.buffer = buffer;
        this.position = buffer.position();
        this.header = BatchHeader.read(buffer, position);
        this.settings = settings;
        this.nowMs = nowMs;
    }

    /** Returns the error if the batch is rejected. The buffer must hold exactly one batch, and its position does not change. */
    static Optional<AppendOutcome> refusal(ByteBuffer buffer, LogSettings settings, long nowMs, Decompressor decompressor) {
        if (buffer.remaining() < BatchFormat.HEADER_BYTES) {
            return refuse(Errors.CORRUPT_MESSAGE,
                    "a batch has at least " + BatchFormat.HEADER_BYTES + " bytes, got " + buffer.remaining());
        }
        var batch = new ClientBatchValidator(buffer, settings, nowMs);
        var refusal = batch.byHeader();
        return refusal.isPresent() ? refusal : batch.byRecords(decompressor);
    }

    private Optional<AppendOutcome> byHeader() {
        var notWhole = byFrame();
        return notWhole.isPresent() ? notWhole : byFields();
    }

    /** Checks the format and the size. These checks come first, because the other fields of a header depend on the format. */
    private Optional<AppendOutcome> byFrame() {
        if (header.magic() != BatchFormat.CURRENT_MAGIC) {
            return refuse(header.magic() == 0 || header.magic() == 1 ? Errors.INVALID_RECORD : Errors.CORRUPT_MESSAGE,
                    "batches have magic 2 since Kafka 0.11, got " + header.magic());
        }
        if (buffer.remaining() > settings.maxMessageBytes()) {
            return refuse(Errors.MESSAGE_TOO_LARGE, "the batch has " + buffer.remaining()
                    + " bytes, the topic's max.message.bytes is " + settings.maxMessageBytes());
        }
        if (header.sizeInBytes() < BatchFormat.HEADER_BYTES || header.sizeInBytes() > buffer.remaining()) {
            return refuse(header.sizeInBytes() < BatchFormat.HEADER_BYTES ? Errors.CORRUPT_MESSAGE : Errors.INVALID_RECORD,
                    "the header says that the batch has " + header.sizeInBytes() + " bytes, but it has " + buffer.remaining());
        }
        if (header.sizeInBytes() < buffer.remaining()) {
            return refuse(Errors.INVALID_RECORD, "a request has one batch for each partition, but more bytes follow this one");
        }
        return Optional.empty();
    }

    /** Checks the fields of the header that describe the records, or that only a broker may set. */
    private Optional<AppendOutcome> byFields() {
        var problem = ClientRules.headerProblem(header);
        if (problem.isPresent()) {
            return invalid(problem.get());
        }
        if (header.codec() > LAST_CODEC) {
            return invalid("compression codec " + header.codec() + " does not exist");
        }
        if (header.isLogAppendTime()) {
            return unlessBroken(AppendOutcome.of(Errors.INVALID_TIMESTAMP, "only a broker sets log-append time"));
        }
        return Optional.empty();
    }

    private Optional<AppendOutcome> byRecords(Decompressor decompressor) {
        try {
            if (header.codec() == 0) {
                RecordScan.walk(buffer, position, header, this::check);
            } else {
                decompressor.recordsOf(buffer, position, header)
                        .ifPresentOrElse(records -> RecordScan.walk(records, header, this::check), this::checkInPieces);
            }
        } catch (MalformedBatchException e) {
            if (!e.isTooLarge() && !e.lacksLibrary()) {
                return invalid("its records are invalid: " + e.getMessage());
            }
            if (settings.compacted() || settings.timestampBeforeMaxMs() != Long.MAX_VALUE) {
                var reason = "this topic has a rule for each record, but " + e.getMessage();
                return unlessBroken(e.isTooLarge()
                        ? AppendOutcome.of(Errors.INVALID_RECORD, reason + "; lower the producer's batch.size")
                        : AppendOutcome.of(Errors.UNKNOWN_SERVER_ERROR, reason));
            }
            largestTimestampMs = Math.max(largestTimestampMs, header.maxTimestamp());      // we trust the unread records
        } catch (RuntimeException e) {                                  // invalid lengths cause exceptions of many kinds
            return invalid("its records are invalid: " + e.getMessage());
        }
        if (!errors.isEmpty()) {
            return unlessBroken(refusalOfRecords());
        }
        return largestTimestampMs != header.maxTimestamp() ? correctedMaxTimestamp() : Optional.empty();
    }

    /**
     * Replaces the header's largest timestamp by that of the records, as Kafka does. Sarama before 1.45.1 sends none (-1), for
     * example, and such a batch would not be found by its time.
     */
    private Optional<AppendOutcome> correctedMaxTimestamp() {
        if (crcIsWrong()) {
            return broken();                                            // a new CRC would hide the damage
        }
        BatchStamp.maxTimestamp(buffer, position, header.sizeInBytes(), largestTimestampMs);
        return Optional.empty();
    }

    /** Checks a compressed batch whose records are too large to have them in memory together. */
    private void checkInPieces() {
        var counted = new int[1];
        BatchRecords.find(buffer, position, record -> {
            RecordScan.requireOffsetDelta(counted[0], record.offset() - header.baseOffset());
            check(counted[0]++, record.timestampMs(), record.hasKey());
            return false;                                               // continue with the next record
        });
    }

    /** Checks one record and adds any problem to {@code errors}. It is called for every record, in order, even after an error. */
    private void check(int index, long timestampMs, boolean hasKey) {
        largestTimestampMs = Math.max(largestTimestampMs, timestampMs);
        var problem = ClientRules.keyProblem(hasKey, settings);
        if (problem.isPresent()) {
            addError(index, problem::get);
        } else if (!settings.logAppendTime() && timestampMs >= 0 && (tooOld(timestampMs) || tooNew(timestampMs))) {
            badTimestamp = true;
            addError(index, () -> outOfBounds(timestampMs));
        }
    }

    private void addError(int index, Supplier<String> message) {
        if (invalidRecords++ < MAX_LISTED_ERRORS) {
            errors.add(new RecordError(index, message.get()));
        }
    }

    private String outOfBounds(long timestampMs) {
        return "timestamp " + timestampMs + " is not within message.timestamp.before.max.ms=" + settings.timestampBeforeMaxMs()
                + " and message.timestamp.after.max.ms=" + settings.timestampAfterMaxMs() + " of the broker's time, " + nowMs;
    }

    /** Returns true if the timestamp is more than {@code timestampBeforeMaxMs} before the broker's time. */
    private boolean tooOld(long timestampMs) {
        return nowMs - timestampMs > settings.timestampBeforeMaxMs();
    }

    /** Returns true if the timestamp is more than {@code timestampAfterMaxMs} after the broker's time. */
    private boolean tooNew(long timestampMs) {
        return timestampMs - nowMs > settings.timestampAfterMaxMs();
    }

    private AppendOutcome refusalOfRecords() {
        var shown = errors.stream().limit(MAX_SHOWN_ERRORS).map(e -> "record " + e.batchIndex() + ": " + e.message())
                .collect(Collectors.joining("; "));
        return new AppendOutcome(badTimestamp ? Errors.INVALID_TIMESTAMP : Errors.INVALID_RECORD, -1, -1, -1, List.copyOf(errors),
                invalidRecords + " of " + header.recordCount() + " records are invalid, so the batch is rejected; " + shown);
    }

    /** Returns the error {@code INVALID_RECORD}. The producer must not retry, because the batch would still be invalid. */
    private Optional<AppendOutcome> invalid(String message) {
        return unlessBroken(AppendOutcome.of(Errors.INVALID_RECORD, message));
    }

    /** If the CRC is wrong, the network has damaged the batch. Then this returns CORRUPT_MESSAGE, and the producer retries. */
    private Optional<AppendOutcome> unlessBroken(AppendOutcome refusal) {
        return crcIsWrong() ? broken() : Optional.of(refusal);
    }

    private boolean crcIsWrong() {
        return BatchValidator.crcOf(buffer, position, header.sizeInBytes()) != header.crc();
    }

    private static Optional<AppendOutcome> broken() {
        return refuse(Errors.CORRUPT_MESSAGE, "its CRC does not match its bytes, so they were changed on their way");
    }

    private static Optional<AppendOutcome> refuse(Errors error, String message) {
        return Optional.of(AppendOutcome.of(error, message));
    }
}
