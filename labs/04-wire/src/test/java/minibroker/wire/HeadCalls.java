package minibroker.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import brokerfromscratch.testkit.random.From;
import brokerfromscratch.testkit.random.UpTo;
import java.nio.ByteBuffer;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.utils.internals.ByteUtils;

/** The random calls of step 2. */
public final class HeadCalls {
    /** Reads a header with an empty list of tagged fields, if the version has them. */
    public String read(@From(-1) @UpTo(300) short apiKey, @From(0) short version, int correlationId, String clientId)
            throws InvalidRequestException {
        var id = clientId == null ? new byte[0] : clientId.getBytes(UTF_8);
        var frame = ByteBuffer.allocate(id.length + 15).position(3).putShort(apiKey).putShort(version).putInt(correlationId)
            .putShort((short) (clientId == null ? -1 : id.length)).put(id).position(3);
        var head = RequestHead.read(frame);
        return head.api() + ", version " + head.apiVersion() + ", correlation id " + head.correlationId() + ", a client id of "
            + head.clientId().length() + " characters; " + frame.remaining() + " bytes are left";
    }

    /** Reads a header with tagged fields of equal size. A negative {@code bodyBytes} cuts bytes of the header off. */
    public String readTags(@UpTo(200) int count, @UpTo(1_000_000) int firstTag, @UpTo(200) int size,
            @From(-2) @UpTo(2) int bodyBytes) throws InvalidRequestException {
        var frame = flexibleHeader(count, count * (size + 6));
        for (int i = 0; i < count; i++) {
            ByteUtils.writeUnsignedVarint(firstTag + i, frame);
            ByteUtils.writeUnsignedVarint(size, frame);
            frame.position(frame.position() + size);
        }
        return leftAfterHeader(frame.limit(frame.position() + bodyBytes));
    }

    /** Reads a header whose only tagged field claims this size, and two more bytes. */
    public String readTagOfSize(int size) throws InvalidRequestException {
        var frame = flexibleHeader(1, 0).put((byte) 0);
        ByteUtils.writeUnsignedVarint(size, frame);
        return leftAfterHeader(frame.limit(frame.position() + 2));
    }

    private static ByteBuffer flexibleHeader(int count, int room) {
        var frame = ByteBuffer.allocate(room + 30).put(Requests.ofHex("0012 0003 00000007 0000"));
        ByteUtils.writeUnsignedVarint(count, frame);
        return frame;
    }

    private static String leftAfterHeader(ByteBuffer frame) {
        RequestHead.read(frame.position(0));
        return frame.remaining() + " bytes are left";
    }
}
