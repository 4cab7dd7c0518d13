package minibroker.offset;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** Writes fields one after the other into a buffer that grows. The formats are drawn at {@link CoordinatorRecordCodec}. */
final class FieldWriter {
    private ByteBuffer fields = ByteBuffer.allocate(128);

    FieldWriter int16(int value) {
        room(Short.BYTES).putShort((short) value);
        return this;
    }

    FieldWriter int32(int value) {
        room(Integer.BYTES).putInt(value);
        return this;
    }

    FieldWriter int64(long value) {
        room(Long.BYTES).putLong(value);
        return this;
    }

    /** Null has the length -1. A text that is too long for its length has been refused with its request. */
    FieldWriter string(String valueOrNull) {
        if (valueOrNull == null) {
            return int16(-1);
        }
        var bytes = valueOrNull.getBytes(StandardCharsets.UTF_8);
        int16(bytes.length);
        room(bytes.length).put(bytes);
        return this;
    }

    FieldWriter bytes(ByteBuffer value) {
        int32(value.remaining());
        room(value.remaining()).put(value.duplicate());
        return this;
    }

    byte[] toBytes() {
        var bytes = new byte[fields.position()];
        fields.flip().get(bytes);
        return bytes;
    }

    private ByteBuffer room(int bytes) {
        if (fields.remaining() < bytes) {
            fields = ByteBuffer.allocate(2 * fields.capacity() + bytes).put(fields.flip());
        }
        return fields;
    }
}
