package minibroker.runtime;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;

/**
 * An open file to which bytes are appended.
 *
 * <p>When the process is <b>killed</b>, all bytes of a completed {@link #append} stay. When the <b>power fails</b>, only
 * those bytes are safe that were appended before a completed {@link #force}. Of the others any sectors may be missing, and
 * the file may be shorter than it was.
 *
 * <p>Files are reference-counted, because a response may still contain a slice of a segment that retention or compaction has
 * deleted. {@link Storage#open} returns the first reference; {@link #release} of the last one closes the file.
 *
 * <p>Called on the loop's thread; {@link #force} and {@link #release} also on the worker's, and so are {@link #read}
 * and, of a file that only the worker uses, {@link #append}.
 */
public interface StorageFile extends AutoCloseable {
    String name();

    /** The current size in bytes. */
    long size();

    /**
     * Writes all remaining bytes to the end of the file.
     *
     * @throws IOException if the disk is full or broken. Some of the bytes may have been written then: the caller truncates
     *     the file to its size before the call
     */
    void append(ByteBuffer bytes) throws IOException;

    /** Reads from {@code position} until {@code into} is full or the file ends; returns the number of bytes (0 at the end). */
    int read(ByteBuffer into, long position) throws IOException;

    /**
     * Copies bytes to a channel, inside the kernel if possible; returns how many bytes the channel took, which may be 0.
     *
     * @throws EOFException if the file ends at {@code position} or before, for example because another program has cut it.
     *     The caller would otherwise try forever
     */
    long transferTo(long position, long count, WritableByteChannel target) throws IOException;

    /** Cuts the file to {@code size} bytes; does nothing if it is shorter. */
    void truncate(long size) throws IOException;

    /** Returns when all bytes that were appended before the call are safe from a power loss. */
    void force() throws IOException;

    /** Adds a reference. */
    StorageFile retain();

    /** Removes a reference; removing the last one closes the file. */
    void release();

    /** Calls {@link #release}, so that a try-with-resources statement can hold a reference. */
    @Override
    default void close() {
        release();
    }
}
