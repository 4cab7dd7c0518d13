package brokerfromscratch.compiler.missing;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;

/** Kafka's classes write a response to such a channel. */
public interface GatheringByteChannel extends WritableByteChannel {
    long write(ByteBuffer[] buffers, int offset, int length) throws IOException;

    long write(ByteBuffer[] buffers) throws IOException;
}
