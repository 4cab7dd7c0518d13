package minibroker.security;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.GatheringByteChannel;
import minibroker.runtime.OutgoingFrame;

/** A frame of the given bytes, with their length before them. */
final class BytesFrame implements OutgoingFrame {
    private final ByteBuffer bytes;
    private final Runnable whenSent;

    BytesFrame(ByteBuffer content, Runnable whenSent) {
        this.bytes = ByteBuffer.allocate(Integer.BYTES + content.remaining()).putInt(content.remaining()).put(content).flip();
        this.whenSent = whenSent;
    }

    @Override
    public boolean writeTo(GatheringByteChannel channel) throws IOException {
        channel.write(bytes);
        return !bytes.hasRemaining();
    }

    @Override
    public void release() {
        whenSent.run();
    }
}
