package ownbroker.checks.rules;

import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.stream.IntStream;

/** The bytes of one connection, in the pieces in which the network delivers them. One read never returns more than one piece. */
final class Arrivals extends InputStream {
    /** Thrown where a real read would block for good. It's an {@code Error}, so that your code doesn't catch it. */
    static final class Blocked extends Error {
        private static final long serialVersionUID = 1;
    }

    private static final int MOST_READS_AT_END = 1_000;

    private final Deque<ByteBuffer> pieces = new ArrayDeque<>();
    private boolean hasHungUp;
    private int readsAtEnd;

    /** Adds bytes, which are cut into pieces at these ascending positions. */
    Arrivals add(byte[] bytes, int... cuts) {
        var start = 0;
        for (int end : IntStream.concat(IntStream.of(cuts), IntStream.of(bytes.length)).toArray()) {
            if (end > start) {
                pieces.add(ByteBuffer.wrap(bytes, start, end - start));
            }
            start = end;
        }
        return this;
    }

    /** Ends the stream after the last piece. Without this, the client keeps its connection open. */
    Arrivals hangUp() {
        hasHungUp = true;
        return this;
    }

    int unread() {
        return pieces.stream().mapToInt(ByteBuffer::remaining).sum();
    }

    @Override
    public int available() {
        return pieces.isEmpty() ? 0 : pieces.getFirst().remaining();
    }

    @Override
    public int read() {
        var one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] into, int offset, int length) {
        if (length == 0) {
            return 0;
        }
        if (pieces.isEmpty()) {
            if (!hasHungUp || ++readsAtEnd > MOST_READS_AT_END) {
                throw new Blocked();
            }
            return -1;
        }
        var count = Math.min(length, available());
        if (!pieces.getFirst().get(into, offset, count).hasRemaining()) {
            pieces.removeFirst();
        }
        return count;
    }
}
