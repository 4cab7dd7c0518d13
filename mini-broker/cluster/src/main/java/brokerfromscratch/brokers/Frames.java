package brokerfromscratch.brokers;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Cuts the bytes of one direction of a connection into frames, each with its length before it. If a length is impossible, as with
 * TLS, all bytes from there on are returned as they come, so that the broker can judge them.
 */
public final class Frames {
    private static final int MAX_FRAME_BYTES = 100 << 20;           // Kafka's socket.request.max.bytes

    private ByteBuffer pending = ByteBuffer.allocate(Integer.BYTES);
    private boolean hasLength;
    private boolean isLost;

    /** Returns the frames that these bytes complete. */
    public List<byte[]> add(byte[] bytes) {
        var complete = new ArrayList<byte[]>();
        var rest = ByteBuffer.wrap(bytes);
        while (rest.hasRemaining() && !isLost) {
            var count = Math.min(rest.remaining(), pending.remaining());
            pending.put(bytes, rest.position(), count);
            rest.position(rest.position() + count);
            if (!pending.hasRemaining()) {
                advance(complete);
            }
        }
        if (rest.hasRemaining()) {
            complete.add(ByteBuffer.allocate(rest.remaining()).put(rest).array());
        }
        return complete;
    }

    private void advance(List<byte[]> complete) {
        var length = pending.getInt(0);
        isLost = length <= 0 || length > MAX_FRAME_BYTES;
        if (hasLength || isLost) {
            complete.add(pending.array());
            pending = ByteBuffer.allocate(Integer.BYTES);
        } else {
            pending = ByteBuffer.allocate(Integer.BYTES + length).putInt(length);
        }
        hasLength = !hasLength;
    }

    /** Returns a frame without its length. */
    public static ByteBuffer content(byte[] frame) {
        return ByteBuffer.wrap(frame).position(Integer.BYTES).slice();
    }

    /** Returns these bytes with their length before them. */
    public static byte[] of(ByteBuffer content) {
        return ByteBuffer.allocate(Integer.BYTES + content.remaining()).putInt(content.remaining()).put(content).array();
    }
}
