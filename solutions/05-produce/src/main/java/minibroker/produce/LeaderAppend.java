package minibroker.produce;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import minibroker.log.AppendOrigin;
import minibroker.log.AppendResult;
import minibroker.log.LogSettings;
import minibroker.log.PartitionLog;
import minibroker.record.BatchHeader;
import minibroker.record.BatchRecords;
import minibroker.record.BatchValidator;
import minibroker.record.Decompressor;
import minibroker.record.MalformedBatchException;
import minibroker.runtime.Clock;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;

/**
 * Appends batches of producers and coordinators to the partitions that this broker leads.
 *
 * <pre>
 *   do we lead it? ─▶ rules for clients ─▶ AppendGate ─▶ log ─▶ HighWatermarkRule ─▶ AckGate ─▶ outcome
 *                      ClientBatchValidator          may wait              moves hw     may wait
 * </pre>
 *
 * <p><b>Invariant:</b> a batch is written before it is committed, and committed before it is acknowledged. Otherwise a consumer
 * or a producer could rely on records that are lost later. Kafka: {@code ReplicaManager.appendRecords}. Loop thread only.
 */
public final class LeaderAppend {
    private final Clock clock;
    private final Partitions partitions;
    private final AppendGate appendGate;
    private final AckGate ackGate;
    private final Decompressor decompressor = new Decompressor();

    public LeaderAppend(Clock clock, Partitions partitions, AppendGate appendGate, AckGate ackGate) {
        this.clock = clock;
        this.partitions = partitions;
        this.appendGate = appendGate;
        this.ackGate = ackGate;
    }

    /**
     * Appends batches, and calls {@code then} once with the result, in this turn or a later one.
     *
     * @param batches   must not be reused until {@code then} is called; the log writes offsets into them
     * @param acks      0, 1 or -1 (all)
     * @param timeoutMs the longest time to wait for the acknowledgement
     */
    public void append(TopicIdPartition partition, ByteBuffer batches, AppendOrigin origin, short acks, long timeoutMs,
            Consumer<AppendOutcome> then) {
        append(partition, batches, origin, acks, timeoutMs, baseOffset -> {}, then);
    }

    /**
     * The same for callers that must react before the batches are acknowledged. A coordinator, for example, applies its records
     * when they are written, and responds when they are committed (lab 09).
     *
     * @param whenWritten is called with the base offset, before {@code then}, when the batches are in the log. They may be reused
     *                    after that. Not called if they were rejected
     */
    public void append(TopicIdPartition partition, ByteBuffer batches, AppendOrigin origin, short acks, long timeoutMs,
            LongConsumer whenWritten, Consumer<AppendOutcome> then) {
        begin(new Attempt(partition, batches, origin, acks, timeoutMs, whenWritten, then));
    }

    /** The arguments of one call of {@code append}. */
    private record Attempt(TopicIdPartition partition, ByteBuffer batches, AppendOrigin origin, short acks, long timeoutMs,
            LongConsumer whenWritten, Consumer<AppendOutcome> then) {

        /** Ends the attempt with an error. */
        void reject(Errors error) {
            then.accept(AppendOutcome.of(error));
        }
    }

    /** Checks that this broker is the leader and that a client may send the batch, and then asks the gate. */
    private void begin(Attempt attempt) {
        partitions.needed(attempt.partition());
        var error = leaderError(attempt.partition());
        if (error != Errors.NONE) {
            attempt.reject(error);
            return;
        }
        if (attempt.origin() == AppendOrigin.CLIENT) {
            var log = partitions.find(attempt.partition()).orElseThrow().log();
            var refusal = ClientBatchValidator.refusal(attempt.batches(), log.settings(), clock.wallMs(), decompressor);
            if (refusal.isPresent()) {
                attempt.then().accept(refusal.get().withLogStart(logStart(log)));
                return;
            }
        }
        var header = BatchHeader.read(attempt.batches(), attempt.batches().position());
        appendGate.admit(attempt.partition(), header, attempt.origin(), attempt.acks(), answer -> admitted(attempt, answer));
    }

    /**
     * Returns the error of the partition, or {@code NONE}. While a partition is offline, every batch is rejected. Otherwise a
     * later batch of a producer could be written before an earlier one that the disk has rejected.
     */
    private Errors leaderError(TopicIdPartition partition) {
        if (partitions.isOffline(partition)) {
            return Errors.KAFKA_STORAGE_ERROR;
        }
        return partitions.find(partition).map(hosted -> hosted.leaderError(-1)).orElse(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    /** Writes the batch if the gate has admitted it. The gate may have taken seconds, so this broker may not lead any more. */
    private void admitted(Attempt attempt, Errors answer) {
        var error = answer != Errors.NONE ? answer : leaderError(attempt.partition());
        if (error != Errors.NONE) {
            attempt.reject(error);
        } else {
            write(attempt, partitions.find(attempt.partition()).orElseThrow());
        }
    }

    private void write(Attempt attempt, Partitions.Hosted hosted) {
        AppendResult result;
        try {
            result = append(attempt, hosted);
        } catch (IOException e) {
            partitions.diskRefused(attempt.partition(), attempt.batches().remaining(), e);
            attempt.then().accept(AppendOutcome.of(Errors.KAFKA_STORAGE_ERROR, e.getMessage()));
            return;
        }
        settle(attempt, hosted.log(), result);
    }

    /** Appends a batch to the log, with the codec of the topic's {@code compression.type} if a client has sent it. */
    private AppendResult append(Attempt attempt, Partitions.Hosted hosted) throws IOException {
        var batches = attempt.batches();
        if (attempt.origin() == AppendOrigin.CLIENT && needsOtherCodec(batches, hosted.log().settings())) {
            var topic = hosted.log().settings();
            try {
                var recompressed = BatchRecords.recompressed(batches, batches.position(), topic.codec(), topic.maxMessageBytes());
                if (recompressed.isEmpty()) {
                    return new AppendResult.Refused(Errors.MESSAGE_TOO_LARGE, "with the topic's compression.type, the batch has "
                            + "more than max.message.bytes=" + topic.maxMessageBytes());
                }
                batches = recompressed.get();
            } catch (MalformedBatchException e) {
                return new AppendResult.Refused(e.lacksLibrary() ? Errors.UNKNOWN_SERVER_ERROR : Errors.INVALID_RECORD,
                        e.getMessage());
            }
        }
        return hosted.log().append(batches, attempt.origin(), hosted.leaderEpoch(), clock.wallMs());
    }

    /** Returns false for a damaged batch, because a new CRC would hide the damage. The log rejects it. */
    private static boolean needsOtherCodec(ByteBuffer batch, LogSettings topic) {
        return topic.codec() >= 0 && topic.codec() != BatchHeader.read(batch, batch.position()).codec()
                && BatchValidator.inspect(batch, batch.position(), batch.limit()).isWhole();
    }

    /** Handles the result of the log: the batch was rejected, was there already, or was written. */
    // tag::settle[]
    private void settle(Attempt attempt, PartitionLog log, AppendResult result) {
        switch (result) {
            case AppendResult.Refused(var error, var message) ->
                attempt.then().accept(AppendOutcome.of(error, message).withLogStart(logStart(log)));
            case AppendResult.Duplicate(var baseOffset, var endOffset, var appendTimeMs) -> {
                attempt.whenWritten().accept(baseOffset);
                acknowledge(attempt, endOffset, AppendOutcome.appended(baseOffset, appendTimeMs, logStart(log)));
            }
            case AppendResult.Appended(var baseOffset, var endOffset, var appendTimeMs) -> {
                attempt.whenWritten().accept(baseOffset);
                partitions.advance(log);                                // commits what enough replicas have
                acknowledge(attempt, endOffset, AppendOutcome.appended(baseOffset, appendTimeMs, logStart(log)));
            }
        }
    }
    // end::settle[]

    /** Ends the attempt with {@code success} when the records below {@code requiredOffset} are replicated as acks requires. */
    private void acknowledge(Attempt attempt, long requiredOffset, AppendOutcome success) {
        ackGate.await(attempt.partition(), requiredOffset, attempt.acks(), attempt.timeoutMs(), error ->
                attempt.then().accept(error == Errors.NONE ? success : AppendOutcome.of(error)));
    }

    private static long logStart(PartitionLog log) {
        return log.offsets().logStartOffset();
    }
}
