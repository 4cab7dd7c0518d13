package minibroker.runtime;

import java.io.IOException;
import java.io.StreamCorruptedException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;

/**
 * Reads the bytes of one connection into a buffer and cuts them into frames.
 *
 * <pre>
 *   0          start               end              capacity
 *   |   done   |      unread       |     room       |
 *              [length][ frame ... ]  one read may bring several frames, or a part of one
 * </pre>
 *
 * A frame is returned as a slice of the buffer and is not copied. There is no buffer while nothing is unread. A frame that does
 * not fit into its connection's buffer gets a larger one only when the first is full, so a peer that announces 100 MB and sends a
 * few bytes costs a small buffer. Loop thread only.
 */
final class FrameReader {
    private static final int PREFIX_BYTES = 4;
    private static final int SMALL_FRAME_BYTES = 32 << 10;
    private static final int TLS_HANDSHAKE = 0x1603;       // the first two bytes that a TLS client sends

    private final BufferPool buffers;
    private final int listenersMaxBytes;
    private int maxFrameBytes;
    private ByteBuffer buffer;             // null while nothing is unread; its position is `end`
    private int start;
    private int frameBytes;                // of the frame that next() returned, with its prefix; 0 after done()
    private int usualBytes = BufferPool.SMALL_BYTES;       // the capacity to begin with

    FrameReader(BufferPool buffers, int maxFrameBytes) {
        this.buffers = buffers;
        this.maxFrameBytes = (int) Math.min(maxFrameBytes, Math.min(buffers.limitBytes(), Integer.MAX_VALUE) - PREFIX_BYTES);
        this.listenersMaxBytes = this.maxFrameBytes;
    }

    /** See {@link Connection#limitFrames}. */
    void limit(int bytes) {
        maxFrameBytes = Math.min(bytes, listenersMaxBytes);
    }

    /**
     * Makes room for at least one more byte; returns false if that needs a larger buffer and there is none at the moment. Not
     * while a frame is being handled, because its bytes may move.
     *
     * @param mayTakeLarge false while other connections wait for a large buffer
     */
    boolean makeRoom(boolean mayTakeLarge) {
        if (buffer == null) {
            start = 0;
            buffer = mayTakeLarge ? buffers.take(usualBytes, null) : null;
            buffer = buffer == null ? buffers.take(BufferPool.SMALL_BYTES, null) : buffer;
        }
        if (!isFull()) {
            return true;
        }
        var neededBytes = PREFIX_BYTES + (unreadBytes() < PREFIX_BYTES ? 0 : length());
        if (neededBytes <= buffer.capacity()) {
            buffer.flip().position(start).compact();
        } else {
            var larger = mayTakeLarge ? buffers.take(neededBytes, buffer) : null;
            if (larger == null) {
                return false;
            }
            larger.put(buffer.flip().position(start));
            buffers.give(buffer);
            buffer = larger;
        }
        start = 0;
        return true;
    }

    /** Reads once, into the room that there is; returns false if the peer has closed the connection. */
    boolean read(ReadableByteChannel channel) throws IOException {
        int count;
        try {
            count = channel.read(buffer.limit(end()));
        } finally {
            buffer.limit(buffer.capacity());
        }
        releaseIfEmpty();
        return count >= 0;
    }

    /**
     * Returns where to stop reading. A large frame is read alone: with a part of the next one after it, its buffer could not be
     * given back until that is complete.
     */
    private int end() {
        var frameEnd = unreadBytes() < PREFIX_BYTES ? 0 : (long) start + PREFIX_BYTES + length();
        var isLarge = frameEnd - start > SMALL_FRAME_BYTES;
        return isLarge && frameEnd >= buffer.position() && frameEnd < buffer.capacity() ? (int) frameEnd : buffer.capacity();
    }

    /** True if no more can be read at the moment: the socket probably holds more bytes. */
    boolean isFull() {
        return buffer != null && buffer.position() == end();
    }

    /** Returns the frame at {@code start}, the same one until {@link #done}, or null if it is not complete. */
    ByteBuffer next() throws IOException {
        if (unreadBytes() < PREFIX_BYTES) {
            return null;
        }
        var length = length();
        if (length < 0 || length > maxFrameBytes) {
            if (length >>> 16 == TLS_HANDSHAKE) {
                throw new UnexpectedTls();
            }
            throw new StreamCorruptedException("a frame announces " + length + " bytes; 0 to " + maxFrameBytes + " are allowed");
        }
        if (unreadBytes() - PREFIX_BYTES < length) {
            return null;
        }
        frameBytes = PREFIX_BYTES + length;
        return buffer.slice(start + PREFIX_BYTES, length);
    }

    /** True if there are bytes after the frame that {@link #next} returned. */
    boolean hasMore() {
        return unreadBytes() > frameBytes;
    }

    /** Ends the frame that {@link #next} returned: its bytes may be overwritten. */
    void done() {
        start += frameBytes;
        // The next frame will probably be as long as this one. If frames are small, there should be room for several.
        usualBytes = Math.min(BufferPool.LARGEST_KEPT_BYTES, Math.max(frameBytes, 4 * Math.min(frameBytes, SMALL_FRAME_BYTES)));
        frameBytes = 0;
        releaseIfEmpty();
    }

    /** Gives the buffer back, with all bytes that are unread. */
    void release() {
        if (buffer != null) {
            buffers.give(buffer);
            buffer = null;
        }
    }

    /** True if the buffer is one of those that other connections may have to wait for. */
    boolean holdsLargeBuffer() {
        return buffer != null && buffer.capacity() > BufferPool.SMALL_BYTES;
    }

    private int unreadBytes() {
        return buffer == null ? 0 : buffer.position() - start;
    }

    private int length() {
        return buffer.getInt(start);
    }

    private void releaseIfEmpty() {
        if (unreadBytes() == 0) {
            release();
        }
    }
}
