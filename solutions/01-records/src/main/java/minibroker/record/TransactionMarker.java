package minibroker.record;

import java.nio.ByteBuffer;

/**
 * The end of a transaction in one partition: the only record of a control batch, whose header names the producer.
 *
 * <pre>
 *   key     int16 version 0 │ int16 type: 0 abort, 1 commit
 *   value   int16 version 0 │ int32 coordinatorEpoch
 * </pre>
 *
 * Kafka: {@code EndTransactionMarker}.
 *
 * @param coordinatorEpoch grows whenever another broker becomes the coordinator of the producer
 */
public record TransactionMarker(boolean isCommit, int coordinatorEpoch) {
    private static final short VERSION = 0;
    private static final short ABORT = 0;
    private static final short COMMIT = 1;

    /** Reads the record of a transactional control batch. */
    public static TransactionMarker of(Record record) {
        return new TransactionMarker(record.key().slice().getShort(Short.BYTES) == COMMIT,
                record.value().slice().getInt(Short.BYTES));
    }

    /** Returns the batch that ends the transaction of this producer. */
    public ByteBuffer toBatch(long producerId, short producerEpoch, long nowMs) {
        var key = ByteBuffer.allocate(2 * Short.BYTES).putShort(VERSION).putShort(isCommit ? COMMIT : ABORT);
        var value = ByteBuffer.allocate(Short.BYTES + Integer.BYTES).putShort(VERSION).putInt(coordinatorEpoch);
        return BatchBuilder.startingAt(0).producer(producerId, producerEpoch, -1).transactional().control()
                .append(nowMs, key.array(), value.array()).build();
    }
}
