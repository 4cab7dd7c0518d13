package brokerfromscratch.testkit.check;

import brokerfromscratch.testkit.check.Bytes.Field;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Splits batches of format v2 into fields, with the names of the protocol. It deliberately does not use the code of lab 01,
 * because that code is what the checks test. If the bytes end early or are invalid, the last field describes the problem.
 */
final class BatchFields {
    private static final int COMPRESSION = 0x07;

    private final ByteBuffer bytes;
    private final List<Field> fields = new ArrayList<>();
    private String part = "";

    private BatchFields(byte[] bytes) {
        this.bytes = ByteBuffer.wrap(bytes);
    }

    static List<Field> of(byte[] bytes) {
        var batches = new BatchFields(bytes);
        try {
            while (batches.bytes.hasRemaining()) {
                batches.batch();
            }
        } catch (Truncated e) {
            batches.rest(e.getMessage());
        }
        return batches.fields;
    }

    /** Thrown if the bytes end before a field does, or if a length is impossible. */
    private static final class Truncated extends RuntimeException {
        private static final long serialVersionUID = 1;

        Truncated(String message) {
            super(message, null, false, false);
        }
    }

    private void batch() {
        part = "the batch at " + bytes.position();
        number("baseOffset", 8);
        var length = number("batchLength", 4);
        var end = bytes.position() + length;
        number("partitionLeaderEpoch", 4);
        number("magic", 1);
        checksum();
        var attributes = number("attributes", 2);
        number("lastOffsetDelta", 4);
        number("baseTimestamp", 8);
        number("maxTimestamp", 8);
        number("producerId", 8);
        number("producerEpoch", 2);
        number("baseSequence", 4);
        var count = number("recordsCount", 4);
        if ((attributes & COMPRESSION) != 0) {
            text("compressed records", end - bytes.position());
        } else {
            records(count);
        }
    }

    private void records(long count) {
        var batch = part;
        for (long i = 0; i < count && bytes.hasRemaining(); i++) {
            part = "record " + i + " of " + batch;
            varint("length");
            number("attributes", 1);
            varint("timestampDelta");
            varint("offsetDelta");
            text("key", varint("keyLength"));
            text("value", varint("valueLength"));
            var headers = varint("headersCount");
            for (long j = 0; j < headers; j++) {
                text("headerKey", varint("headerKeyLength"));
                text("headerValue", varint("headerValueLength"));
            }
        }
        part = batch;
    }

    private long number(String name, int length) {
        require(name, length);
        var at = bytes.position();
        var value = switch (length) {
            case 1 -> bytes.get();
            case 2 -> bytes.getShort();
            case 4 -> bytes.getInt();
            default -> bytes.getLong();
        };
        add(at, name, String.valueOf(value));
        return value;
    }

    private void checksum() {
        require("crc", 4);
        var at = bytes.position();
        add(at, "crc", "0x%08x".formatted(bytes.getInt()));
    }

    /** Reads a zig-zag encoded varint, whose lowest bit is the sign. */
    private long varint(String name) {
        var at = bytes.position();
        long raw = 0;
        for (int shift = 0; shift < 70; shift += 7) {
            require(name, bytes.position() - at + 1, at);
            var next = bytes.get();
            raw |= (long) (next & 0x7f) << shift;
            if (next >= 0) {
                var value = raw >>> 1 ^ -(raw & 1);
                add(at, name, String.valueOf(value));
                return value;
            }
        }
        bytes.position(at);
        throw new Truncated("invalid varint: more than 10 bytes for " + name);
    }

    private void text(String name, long length) {
        if (length <= 0) {
            return;
        }
        require(name, length);
        var at = bytes.position();
        var content = new byte[(int) length];
        bytes.get(content);
        var text = new String(content, StandardCharsets.UTF_8);
        var isReadable = text.length() <= 60 && text.chars().noneMatch(c -> Character.isISOControl(c) || c == 0xfffd);
        add(at, name, isReadable ? '"' + text + '"' : length + " bytes");
    }

    private void require(String name, long length) {
        require(name, length, bytes.position());
    }

    private void require(String name, long length, int at) {
        var there = bytes.limit() - at;
        if (length > there) {
            bytes.position(at);
            throw new Truncated("%s: only %d of %d bytes are there".formatted(name, there, length));
        }
    }

    private void add(int at, String name, String value) {
        fields.add(new Field(at, bytes.position() - at, name, part, value));
    }

    private void rest(String why) {
        if (bytes.hasRemaining()) {
            fields.add(new Field(bytes.position(), bytes.remaining(), why, part, ""));
        }
    }
}
