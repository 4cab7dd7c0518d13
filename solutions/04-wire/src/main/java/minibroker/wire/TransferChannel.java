package minibroker.wire;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.GatheringByteChannel;
import org.apache.kafka.common.network.TransferableChannel;

/** Adapts a channel to the interface that kafka-clients needs to write a response. Each attempt to write has a new one. */
final class TransferChannel implements TransferableChannel {
    static final int MAX_SLICES = 100;

    private final GatheringByteChannel socket;
    private int slices;

    TransferChannel(GatheringByteChannel socket) {
        this.socket = socket;
    }

    GatheringByteChannel socket() {
        return socket;
    }

    /**
     * Counts a slice of a file, and returns false if it must wait for the next attempt. Each slice takes two system calls, and
     * thousands of small ones fit into a socket, so without a limit one response could block the event loop.
     */
    boolean admitSlice() {
        return ++slices <= MAX_SLICES;
    }

    @Override
    public boolean hasPendingWrites() {
        return false;                                           // without TLS nothing is buffered here
    }

    @Override
    public long transferFrom(FileChannel file, long position, long count) throws IOException {
        return file.transferTo(position, count, socket);
    }

    @Override
    public int write(ByteBuffer bytes) throws IOException {
        return socket.write(bytes);
    }

    @Override
    public long write(ByteBuffer[] parts) throws IOException {
        return socket.write(parts);
    }

    @Override
    public long write(ByteBuffer[] parts, int offset, int length) throws IOException {
        return socket.write(parts, offset, length);
    }

    @Override
    public boolean isOpen() {
        return socket.isOpen();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
