package minibroker.simulator;

import java.nio.ByteBuffer;
import java.nio.channels.GatheringByteChannel;
import java.util.Arrays;

/** Stands for the socket to which outgoing frames are written. Accepts a limited number of bytes, and splits them into frames. */
final class FrameSink implements GatheringByteChannel {
    private byte[] bytes = new byte[256];
    private int start;
    private int end;
    private long room;

    /** Sets how many more bytes are accepted. */
    void room(long room) {
        this.room = room;
    }

    /** Returns the next complete frame without its length prefix, or null if there is none. */
    byte[] nextFrame() {
        if (end - start < 4) {
            return null;
        }
        var length = ByteBuffer.wrap(bytes).getInt(start);
        if (length < 0) {
            throw new IllegalStateException("broken invariant: an outgoing frame has the length " + length);
        }
        if (end - start - 4 < length) {
            return null;
        }
        start += 4 + length;
        return Arrays.copyOfRange(bytes, start - length, start);
    }

    @Override
    public int write(ByteBuffer source) {
        var count = (int) Math.min(source.remaining(), room);
        makeRoom(count);
        source.get(bytes, end, count);
        end += count;
        room -= count;
        return count;
    }

    @Override
    public long write(ByteBuffer[] sources, int offset, int length) {
        var total = 0L;
        for (int i = offset; i < offset + length; i++) {
            total += write(sources[i]);
        }
        return total;
    }

    @Override
    public long write(ByteBuffer[] sources) {
        return write(sources, 0, sources.length);
    }

    private void makeRoom(int count) {
        if (start == end) {
            start = 0;
            end = 0;
        }
        if (end + count > bytes.length) {
            bytes = Arrays.copyOf(Arrays.copyOfRange(bytes, start, end), Math.max(2 * bytes.length, end - start + count));
            end -= start;
            start = 0;
        }
    }

    @Override
    public boolean isOpen() {
        return true;
    }

    @Override
    public void close() {}
}
