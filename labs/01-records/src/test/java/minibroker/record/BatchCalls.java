package minibroker.record;

import brokerfromscratch.testkit.random.From;
import brokerfromscratch.testkit.random.UpTo;
import java.nio.ByteBuffer;

/** The random calls of step 3. The batch has 106 bytes, and begins at {@code position} of a larger buffer. */
public final class BatchCalls {
    private static final byte[] BATCH = Readings.bytes(Readings.first());

    private final int position;

    public BatchCalls(@UpTo(300) int position) {
        this.position = position;
    }

    public String crcOf() {
        var buffer = buffer();
        return Integer.toHexString(BatchValidator.crcOf(buffer, position, BATCH.length)) + after(buffer);
    }

    /** The limit is so many bytes after the beginning of the batch. */
    public String inspect(@UpTo(130) int bytes) {
        return inspect(buffer(), bytes);
    }

    /** The limit is near the end of the batch, or of its header. */
    public String inspectNearEnd(boolean ofHeader, @From(-2) @UpTo(2) int distance) {
        return inspect(buffer(), (ofHeader ? BatchFormat.HEADER_BYTES : BATCH.length) + distance);
    }

    public String inspectChanged(@From(16) @UpTo(105) int changedByte, @UpTo(7) int bit) {
        return inspect(buffer().put(position + changedByte, (byte) (BATCH[changedByte] ^ 1 << bit)), BATCH.length);
    }

    public String inspectWithLength(int batchLength) {
        return inspect(buffer().putInt(position + BatchFormat.BATCH_LENGTH, batchLength), BATCH.length);
    }

    private ByteBuffer buffer() {
        return ByteBuffer.allocate(position + 130).put(position, BATCH);
    }

    private String inspect(ByteBuffer buffer, int bytes) {
        return BatchValidator.inspect(buffer, position, position + bytes).verdict() + after(buffer);
    }

    private static String after(ByteBuffer buffer) {
        return buffer.position() == 0 && buffer.limit() == buffer.capacity() ? "" : ", and position or limit have changed";
    }
}
