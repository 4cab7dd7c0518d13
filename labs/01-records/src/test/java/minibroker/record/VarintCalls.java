package minibroker.record;

import brokerfromscratch.testkit.random.From;
import brokerfromscratch.testkit.random.UpTo;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import org.apache.kafka.common.utils.internals.ByteUtils;

/** The random calls of step 1. */
public final class VarintCalls {
    /** Returns the bytes that were written. */
    public String writeInt(int number) {
        var buffer = ByteBuffer.allocate(30).position(3);
        Varint.writeInt(buffer, number);
        return Readings.hex(buffer.flip().position(3));
    }

    /** Returns the bytes that were written. */
    public String writeLong(long number) {
        var buffer = ByteBuffer.allocate(30).position(3);
        Varint.writeLong(buffer, number);
        return Readings.hex(buffer.flip().position(3));
    }

    /** Reads the bytes that Kafka writes for a number. A negative {@code bytesAfter} cuts bytes of the number off. */
    public String readInt(int number, @From(-2) @UpTo(2) int bytesAfter) throws BufferUnderflowException {
        var buffer = bytesOf(number, bytesAfter);
        return Varint.readInt(buffer) + ", and " + buffer.remaining() + " bytes are left";
    }

    /** The same for a long. */
    public String readLong(long number, @From(-2) @UpTo(2) int bytesAfter) throws BufferUnderflowException {
        var buffer = bytesOf(number, bytesAfter);
        return Varint.readLong(buffer) + ", and " + buffer.remaining() + " bytes are left";
    }

    /** Reads 80 80 ... 00, which is longer than a number can be. */
    public long readTooLong(boolean asInt, @From(1) @UpTo(3) int bytesTooMany) throws IllegalArgumentException {
        var buffer = Readings.ofHex("80 ".repeat((asInt ? 4 : 9) + bytesTooMany) + "00");
        return asInt ? Varint.readInt(buffer) : Varint.readLong(buffer);
    }

    private static ByteBuffer bytesOf(long number, int bytesAfter) {
        var buffer = ByteBuffer.allocate(20).position(3);
        ByteUtils.writeVarlong(number, buffer);
        return buffer.limit(Math.max(3, buffer.position() + bytesAfter)).position(3);
    }
}
