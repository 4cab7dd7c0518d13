package minibroker.record;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.internals.ByteUtils;

/**
 * Readings of refrigerated containers, in batches that Kafka's own client has made. So the checks do not depend on the code
 * that they check.
 */
final class Readings {
    private static final byte[] HEADER = bytes(batch(5, reading(1_000, "", "")).limit(BatchFormat.HEADER_BYTES));

    private Readings() {}

    /** Three readings in a batch of 106 bytes. */
    static ByteBuffer first() {
        return batch(0, reading(1_000, "c-1", "-18.1"), reading(1_001, "c-2", "-17.9"), reading(1_002, "c-1", "-18.0"));
    }

    /** Two readings in a batch of 91 bytes. */
    static ByteBuffer second() {
        return batch(3, reading(1_003, "c-3", "-18.4"), reading(1_004, "c-2", "-17.2"));
    }

    static Record reading(long timestampMs, String key, String value, RecordHeader... headers) {
        return new Record(0, timestampMs, bytes(key), bytes(value), List.of(headers));
    }

    static RecordHeader header(String key, String value) {
        return new RecordHeader(key, bytes(value));
    }

    /** Gives the records consecutive offsets, from {@code baseOffset} on. */
    static ByteBuffer batch(long baseOffset, Record... records) {
        return batch(baseOffset, CompressionType.NONE, numbered(baseOffset, records));
    }

    /** Makes a batch of records that have their offsets already. */
    static ByteBuffer batch(long baseOffset, CompressionType codec, List<Record> records) {
        var builder = MemoryRecords.builder(ByteBuffer.allocate(512), (byte) 2, Compression.of(codec).build(),
            TimestampType.CREATE_TIME, baseOffset, -1, -1, (short) -1, -1, false, 0);
        for (var record : records) {
            builder.appendWithOffset(record.offset(), kafkas(record));
        }
        return copy(builder.build().buffer());
    }

    static List<Record> numbered(long baseOffset, Record... records) {
        var numbered = new ArrayList<Record>();
        for (var record : records) {
            numbered.add(new Record(baseOffset + numbered.size(), record.timestampMs(), record.key(), record.value(),
                record.headers()));
        }
        return numbered;
    }

    private static SimpleRecord kafkas(Record record) {
        var headers = record.headers().stream().map(Readings::kafkas).toArray(Header[]::new);
        return new SimpleRecord(record.timestampMs(), view(record.key()), view(record.value()), headers);
    }

    private static Header kafkas(RecordHeader header) {
        var value = header.value() == null ? null : bytes(header.value());
        return new org.apache.kafka.common.header.internals.RecordHeader(header.key(), value);
    }

    /** Makes a batch at offset 5 with this number of records in its header, and with these bytes as its records. */
    static ByteBuffer batchOf(int recordCount, ByteBuffer... records) {
        var size = BatchFormat.HEADER_BYTES;
        for (var record : records) {
            size += record.remaining();
        }
        var batch = ByteBuffer.allocate(size).put(HEADER);
        for (var record : records) {
            batch.put(record.duplicate());
        }
        return batch.putInt(BatchFormat.BATCH_LENGTH, size - 12).putInt(BatchFormat.RECORD_COUNT, recordCount).flip();
    }

    /** Writes this length before these bytes. */
    static ByteBuffer framed(int length, ByteBuffer bytes) {
        var record = ByteBuffer.allocate(5 + bytes.remaining());
        ByteUtils.writeVarint(length, record);
        return record.put(bytes.duplicate()).flip();
    }

    /**
     * Makes the fields of a record: attributes and both deltas are 0. After them, numbers are written as varints, and texts as
     * bytes.
     */
    static ByteBuffer fields(Object... fields) {
        var bytes = ByteBuffer.allocate(200).put(new byte[3]);
        for (var field : fields) {
            if (field instanceof Integer number) {
                ByteUtils.writeVarint(number, bytes);
            } else {
                bytes.put(bytes((String) field));
            }
        }
        return bytes.flip();
    }

    /** Copies the bytes into the middle of a larger buffer, which has no array. */
    static ByteBuffer at(int position, ByteBuffer bytes) {
        var buffer = ByteBuffer.allocateDirect(position + bytes.remaining() + 30);
        for (int i = 0; i < buffer.capacity(); i++) {
            buffer.put(i, (byte) 0x55);
        }
        for (int i = 0; i < bytes.remaining(); i++) {
            buffer.put(position + i, bytes.get(bytes.position() + i));
        }
        return buffer;
    }

    /** Returns an empty buffer of a kind that the broker has: "heap", "slice" (a part of a larger array), or "direct". */
    static ByteBuffer allocate(String kind, int capacity) {
        return switch (kind) {
            case "slice" -> ByteBuffer.allocate(capacity + 9).slice(7, capacity);
            case "direct" -> ByteBuffer.allocateDirect(capacity);
            default -> ByteBuffer.allocate(capacity);
        };
    }

    static ByteBuffer bytes(String textOrNull) {
        return textOrNull == null ? null : ByteBuffer.wrap(textOrNull.getBytes(StandardCharsets.UTF_8));
    }

    static byte[] bytes(ByteBuffer buffer) {
        var bytes = new byte[buffer.remaining()];
        buffer.duplicate().get(bytes);
        return bytes;
    }

    static ByteBuffer copy(ByteBuffer buffer) {
        return ByteBuffer.wrap(bytes(buffer));
    }

    private static ByteBuffer view(ByteBuffer bufferOrNull) {
        return bufferOrNull == null ? null : bufferOrNull.duplicate();
    }

    /** For example {@code d8 04}. */
    static String hex(ByteBuffer bytes) {
        return HexFormat.ofDelimiter(" ").formatHex(bytes(bytes));
    }

    static ByteBuffer ofHex(String hex) {
        return ByteBuffer.wrap(HexFormat.ofDelimiter(" ").parseHex(hex));
    }
}
