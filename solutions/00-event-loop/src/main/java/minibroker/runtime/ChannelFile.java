package minibroker.runtime;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.WritableByteChannel;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * A real file. It counts its size itself, so that {@link #size} needs no system call, and always reads and writes at an explicit
 * position, so that no file pointer is shared. It is not memory-mapped: when the disk is full, the write throws an exception,
 * whereas a mapped file would end the process with a signal.
 *
 * <p>{@link #append} does not copy bytes that are in a direct buffer, and {@link #transferTo} copies nothing if the target is a
 * socket. Kafka's counterpart is {@code FileRecords}.
 */
final class ChannelFile implements StorageFile {
    private final String name;
    private final FileChannel channel;
    private final Consumer<ChannelFile> whenClosed;
    private final AtomicInteger owners = new AtomicInteger(1);     // atomic, because the worker releases files, too
    private long size;                                             // loop thread only

    ChannelFile(String name, FileChannel channel, Consumer<ChannelFile> whenClosed) throws IOException {
        this.name = name;
        this.channel = channel;
        this.whenClosed = whenClosed;
        this.size = channel.size();
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public long size() {
        return size;
    }

    @Override
    public void append(ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            size += channel.write(bytes, size);                    // an almost full disk writes a part, and then throws
        }
    }

    @Override
    public int read(ByteBuffer into, long position) throws IOException {
        var total = 0;
        while (into.hasRemaining()) {
            var count = channel.read(into, position + total);
            if (count < 0) {
                break;
            }
            total += count;
        }
        return total;
    }

    @Override
    public long transferTo(long position, long count, WritableByteChannel target) throws IOException {
        var moved = target instanceof TlsChannel tls ? tls.transferFrom(channel, position, count)
                : channel.transferTo(position, count, target);
        if (moved == 0 && count > 0 && channel.size() <= position) {       // the real size: another program may have cut the file
            throw new EOFException(name + " ends after " + channel.size() + " bytes, before position " + position);
        }
        return moved;
    }

    @Override
    public void truncate(long newSize) throws IOException {
        if (newSize < size) {
            channel.truncate(newSize);
            size = newSize;
        }
    }

    @Override
    public void force() throws IOException {
        channel.force(false);          // fdatasync: includes the file's length, but not its timestamps, which nobody reads
    }

    @Override
    public StorageFile retain() {
        if (owners.getAndIncrement() <= 0) {
            throw new IllegalStateException("broken invariant: " + name + " was retained after its last release");
        }
        return this;
    }

    @Override
    public void release() {
        var left = owners.decrementAndGet();
        if (left < 0) {
            throw new IllegalStateException("broken invariant: " + name + " was released " + -left + " time(s) too often");
        }
        if (left == 0) {
            closeChannel();
        }
    }

    /** Closes the file, also if it still has owners. */
    void closeChannel() {
        whenClosed.accept(this);
        try {
            channel.close();
        } catch (IOException e) {
            // Harmless: everything that must survive a power loss was forced before.
        }
    }

    @Override
    public String toString() {
        return name + " (" + size + " bytes)";
    }
}
