package minibroker.record;

import java.nio.ByteBuffer;
import org.apache.kafka.common.utils.internals.ByteUtils;

/**
 * Checks the lengths in snappy data. Its library allocates as much memory as a length says, so a wrong one would look like a
 * full heap, and the producer would retry in vain.
 *
 * <pre>
 *   librdkafka:  block                                     block:  decompressed length as unsigned varint │ data
 *   Java:        header of 16 bytes │ (length int32 │ block)*
 * </pre>
 */
final class SnappyLengths {
    private static final int HEADER_BYTES = 16;
    private static final int HEADER_START = 0x82534e41;                 // 0x82, and the beginning of "SNAPPY"
    private static final int MAX_RATIO = 22;                            // at best, three bytes stand for 64

    private SnappyLengths() {}

    /** Throws a {@link RuntimeException} if a length is impossible. The position of the buffer does not change. */
    static void check(ByteBuffer compressed) {
        var rest = compressed.slice();
        if (rest.getInt(0) != HEADER_START) {
            checkBlock(rest, rest.remaining());
        }
        while (rest.hasRemaining()) {
            if (rest.getInt(rest.position()) == HEADER_START) {
                rest.position(rest.position() + HEADER_BYTES);
            } else {
                checkBlock(rest, rest.getInt());
            }
        }
    }

    /** Checks the block at the position of {@code rest}, and moves that position after it. */
    private static void checkBlock(ByteBuffer rest, int bytes) {
        if (bytes < 1 || bytes > rest.remaining()) {
            throw new IllegalArgumentException("a snappy block of " + bytes + " bytes, but " + rest.remaining() + " are left");
        }
        var end = rest.position() + bytes;
        var decompressed = Integer.toUnsignedLong(ByteUtils.readUnsignedVarint(rest));
        if (decompressed > (long) MAX_RATIO * bytes) {
            throw new IllegalArgumentException("a snappy block of " + bytes + " bytes cannot hold " + decompressed);
        }
        rest.position(end);
    }
}
