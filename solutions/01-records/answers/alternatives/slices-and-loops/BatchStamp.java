package minibroker.record;

import java.nio.ByteBuffer;

/**
 * Sets the fields of a received batch that the broker decides. It changes the batch in place, because a batch is never rebuilt
 * on its way to disk.
 *
 * <pre>
 *   offset, leader epoch   outside the CRC: two writes of a few bytes
 *   log-append time        inside the CRC:  the CRC is computed again over the whole batch
 * </pre>
 *
 * Kafka: {@code MutableRecordBatch}.
 */
public final class BatchStamp {
    private BatchStamp() {}

    /** Sets the base offset. The offsets of the records are relative to it, so they change with it. */
    public static void offset(ByteBuffer buffer, int position, long baseOffset) {
        buffer.putLong(position, baseOffset);
    }

    /** Sets the epoch of the leader that appended the batch. */
    public static void leaderEpoch(ByteBuffer buffer, int position, int leaderEpoch) {
        buffer.putInt(position + BatchFormat.LEADER_EPOCH, leaderEpoch);
    }

    /**
     * Sets the broker's time as the timestamp of all records. The base timestamp and the deltas stay as the producer wrote them;
     * the attribute bit tells readers to use the maximum timestamp instead.
     */
    public static void logAppendTime(ByteBuffer buffer, int position, int sizeInBytes, long timestampMs) {
        int low = buffer.get(position + BatchFormat.ATTRIBUTES + 1);
        buffer.put(position + BatchFormat.ATTRIBUTES + 1, (byte) (low | BatchFormat.LOG_APPEND_TIME_BIT));
        maxTimestamp(buffer, position, sizeInBytes, timestampMs);
    }

    /** Corrects the largest timestamp if the producer sent a wrong one, because lookups by time and retention rely on it. */
    public static void maxTimestamp(ByteBuffer buffer, int position, int sizeInBytes, long timestampMs) {
        buffer.putLong(position + BatchFormat.MAX_TIMESTAMP, timestampMs);
        crc(buffer, position, sizeInBytes);
    }

    /** Computes the CRC of the current bytes and writes it. */
    public static void crc(ByteBuffer buffer, int position, int sizeInBytes) {
        buffer.putInt(position + BatchFormat.CRC, BatchValidator.crcOf(buffer, position, sizeInBytes));
    }
}
