package minibroker.zookeeper;

import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import minibroker.runtime.OutgoingFrame;

/**
 * The bytes of a request to ZooKeeper. Numbers are big-endian; texts and data have their length before them, as an int32.
 * ZooKeeper calls this format Jute, and lists the fields of all requests in {@code zookeeper.jute}.
 */
final class Packet {
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    Packet int32(int value) {
        bytes.writeBytes(ByteBuffer.allocate(Integer.BYTES).putInt(value).array());
        return this;
    }

    Packet int64(long value) {
        return int32((int) (value >>> Integer.SIZE)).int32((int) value);
    }

    Packet flag(boolean value) {
        bytes.write(value ? 1 : 0);
        return this;
    }

    Packet data(byte[] value) {
        int32(value.length).bytes.writeBytes(value);
        return this;
    }

    Packet text(String value) {
        return data(value.getBytes(StandardCharsets.UTF_8));
    }

    byte[] toBytes() {
        return bytes.toByteArray();
    }

    OutgoingFrame frame() {
        var frame = ByteBuffer.wrap(new Packet().data(toBytes()).toBytes());
        return channel -> {
            channel.write(frame);
            return !frame.hasRemaining();
        };
    }

    /** Reads data from a response. A length of -1 stands for null, which is returned as no bytes. */
    static byte[] readData(ByteBuffer response) {
        var length = Math.max(0, response.getInt());
        if (length > response.remaining()) {
            throw new BufferUnderflowException();
        }
        var data = new byte[length];
        response.get(data);
        return data;
    }

    static String readText(ByteBuffer response) {
        return new String(readData(response), StandardCharsets.UTF_8);
    }
}
