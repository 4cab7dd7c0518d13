package minibroker.record;

import java.nio.ByteBuffer;

/**
 * The header of a record batch, which is its first 61 bytes. For most tasks a broker needs nothing else of a batch.
 *
 * @param batchLength     bytes of the batch after this field: {@link #sizeInBytes} minus 12
 * @param crc             CRC-32C as the producer computed it, stored in a signed int
 * @param lastOffsetDelta last offset minus base offset; stays the same when compaction removes records
 * @param baseTimestamp   timestamp of the first record in milliseconds; the delete horizon if {@code hasDeleteHorizon}
 * @param maxTimestamp    the largest timestamp in the batch, milliseconds; -1 if none
 * @param producerId      -1 if the producer is not idempotent
 * @param baseSequence    sequence number of the first record; -1 if the producer is not idempotent
 */
public record BatchHeader(
        long baseOffset,
        int batchLength,
        int partitionLeaderEpoch,
        byte magic,
        int crc,
        short attributes,
        int lastOffsetDelta,
        long baseTimestamp,
        long maxTimestamp,
        long producerId,
        short producerEpoch,
        int baseSequence,
        int recordCount) {

    /**
     * Reads the header that starts at {@code position}. The buffer's own position does not change. The fields are returned as
     * they are; {@link BatchValidator} checks them.
     *
     * @throws IndexOutOfBoundsException if there are fewer than 61 bytes
     */
    public static BatchHeader read(ByteBuffer buffer, int position) {
        var from = buffer.slice(position, BatchFormat.HEADER_BYTES);
        return new BatchHeader(from.getLong(), from.getInt(), from.getInt(), from.get(), from.getInt(), from.getShort(),
                from.getInt(), from.getLong(), from.getLong(), from.getLong(), from.getShort(), from.getInt(), from.getInt());
    }

    /** Writes these fields into the batch that starts at {@code position}. The buffer's own position does not change. */
    void write(ByteBuffer buffer, int position) {
        var to = buffer.duplicate().position(position);
        to.putLong(baseOffset).putInt(batchLength).putInt(partitionLeaderEpoch).put(magic).putInt(crc).putShort(attributes);
        to.putInt(lastOffsetDelta).putLong(baseTimestamp).putLong(maxTimestamp).putLong(producerId).putShort(producerEpoch);
        to.putInt(baseSequence).putInt(recordCount);
    }

    /** Returns the size of the batch, from its base offset to the end of its last record. */
    public int sizeInBytes() {
        return batchLength + BatchFormat.UNCOUNTED_BYTES;
    }

    public long lastOffset() {
        return baseOffset + lastOffsetDelta;
    }

    /** Returns the first offset after this batch. */
    public long nextOffset() {
        return lastOffset() + 1;
    }

    /** Returns the compression codec: 0 none, 1 gzip, 2 snappy, 3 lz4, 4 zstd. Higher numbers are invalid. */
    public int codec() {
        return attributes & BatchFormat.CODEC_MASK;
    }

    /** Returns true if all records have the broker's time, {@code maxTimestamp}; false if the producer set their timestamps. */
    public boolean isLogAppendTime() {
        return (attributes & BatchFormat.LOG_APPEND_TIME_BIT) != 0;
    }

    public boolean isTransactional() {
        return (attributes & BatchFormat.TRANSACTIONAL_BIT) != 0;
    }

    /** Returns true if the batch holds no data but a marker, for example the end of a transaction or a change of leader. */
    public boolean isControl() {
        return (attributes & BatchFormat.CONTROL_BIT) != 0;
    }

    public boolean hasDeleteHorizon() {
        return (attributes & BatchFormat.DELETE_HORIZON_BIT) != 0;
    }

    public boolean isIdempotent() {
        return producerId >= 0;
    }

    /** Returns the sequence number of the last record. Sequence numbers wrap from 2^31-1 to 0. */
    public int lastSequence() {
        if (baseSequence < 0) {
            return baseSequence;
        }
        return (int) ((baseSequence + (long) lastOffsetDelta) & Integer.MAX_VALUE);
    }

    /** Returns this header with the offset and the epoch that a leader assigned. */
    public BatchHeader stamped(long newBaseOffset, int newLeaderEpoch) {
        return new BatchHeader(newBaseOffset, batchLength, newLeaderEpoch, magic, crc, attributes, lastOffsetDelta,
                baseTimestamp, maxTimestamp, producerId, producerEpoch, baseSequence, recordCount);
    }
}
