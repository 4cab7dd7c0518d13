package minibroker.record;

import static brokerfromscratch.testkit.check.Expect.expect;
import static minibroker.record.BatchValidator.Verdict.CORRUPT;
import static minibroker.record.BatchValidator.Verdict.TORN;
import static minibroker.record.BatchValidator.Verdict.WHOLE;
import static minibroker.record.Readings.at;
import static minibroker.record.Readings.bytes;
import static minibroker.record.Readings.copy;
import static minibroker.record.Readings.first;
import static minibroker.record.Readings.second;

import brokerfromscratch.testkit.check.CheckFailure;
import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.RandomCheck;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.random.RandomCalls;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(3)
@DisplayName("Notice a changed bit")
class BatchCheck {
    private final ByteBuffer batch = first();
    private final int size = batch.limit();

    private static BatchValidator.Verdict inspect(String what, ByteBuffer buffer, int position, int limit) {
        try {
            return BatchValidator.inspect(buffer, position, limit).verdict();
        } catch (RuntimeException e) {
            throw new CheckFailure("inspect of " + what, "a verdict", e.toString(), "You have used something before you knew "
                + "that it is there: 61 bytes for the header, or all the bytes that batchLength promises for the CRC.");
        }
    }

    @Test
    @DisplayName("the CRC covers everything from the attributes to the end of the batch")
    @Must("crc")
    void crc() {
        var stored = BatchHeader.read(batch, 0).crc();
        var computed = BatchValidator.crcOf(batch, 0, size);
        expect("crcOf a batch", hex(computed)).toBe(hex(stored), misconception(computed));
        var buffer = at(11, batch).position(4).limit(120);
        expect("crcOf the same batch at position 11 of a larger buffer", hex(BatchValidator.crcOf(buffer, 11,
            size))).toBe(hex(stored),
            "It begins at position + BatchFormat.ATTRIBUTES, and ends at position + sizeInBytes.");
        expect("position and limit of the buffer after crcOf", buffer.position() + ", " + buffer.limit()).toBe("4, 120",
            "Others use this buffer, too, and `update` moves its position. Work with `buffer.duplicate()`.");
    }

    private static String hex(int crc) {
        return "%08x".formatted(crc);
    }

    /** Looks for a plausible mistake that leads to this number. */
    private String misconception(int computed) {
        var cause = Map.of(
            checksum(new CRC32(), 21, size), "This is the result of the class CRC32, which zip files use. Kafka uses CRC32C.",
            checksum(new CRC32C(), 0, size), "This is the CRC of the whole batch. The broker must be able to change the first "
                + "fields, so the CRC begins at the attributes.",
            checksum(new CRC32C(), 17, size), "This CRC includes the field in which it is stored. It begins after it, at the "
                + "attributes.",
            checksum(new CRC32C(), 61, size), "This is the CRC of the records. Most fields of the header belong to it, too: it "
                + "begins at the attributes.",
            checksum(new CRC32C(), 21, size - 12), "This CRC ends 12 bytes too early. `sizeInBytes` is the size of the whole "
                + "batch.")
            .get(computed);
        return cause != null ? CheckFailure.FITS + cause
            : "Use java.util.zip.CRC32C for the bytes from position + 21 to position + sizeInBytes.";
    }

    private int checksum(Checksum checksum, int from, int to) {
        checksum.update(bytes(batch), from, to - from);
        return (int) checksum.getValue();
    }

    @Test
    @DisplayName("a valid batch is whole, also with another one after it")
    @Must("whole")
    void whole() {
        var two = ByteBuffer.allocate(size + second().limit()).put(first()).put(second());
        expect("inspect of the first of two batches", inspect("it", two, 0, two.capacity())).toBe(WHOLE,
            "More bytes are there than the batch needs. That is normal: the next batch begins there.");
        expect("inspect of the second one", inspect("it", two, size, two.capacity())).toBe(WHOLE,
            "`limit - position` bytes are there.");
    }

    @Test
    @DisplayName("if the end of a batch is missing, it is torn")
    @Must("torn")
    void torn() {
        for (int length = 0; length < size; length++) {
            var beginning = copy(batch.duplicate().limit(length));
            expect("inspect of the first %d of %d bytes".formatted(length, size), inspect("them", beginning, 0,
                length)).toBe(TORN,
                "The rest may still arrive, or a crash has cut it off. Nobody has changed these bytes, so the batch is not "
                    + "corrupt.");
        }
        var endless = copy(batch).putInt(BatchFormat.BATCH_LENGTH, Integer.MAX_VALUE);
        expect("inspect of a batch whose batchLength is 2,147,483,647", inspect("it", endless, 0, size)).toBe(TORN,
            "It promises more bytes than are there. Ask `frame` before you use the length.");
    }

    @Test
    @DisplayName("one changed bit makes a batch corrupt")
    @Must("corrupt")
    void changedBit() {
        for (int at = BatchFormat.ATTRIBUTES; at < size; at++) {
            var changed = copy(batch).put(at, (byte) (batch.get(at) ^ 0b1000));
            expect("inspect after one bit of byte %d has changed".formatted(at), inspect("it", changed, 0, size)).toBe(CORRUPT,
                "The CRC of the bytes is another one than the CRC in the header. `content` compares them.");
        }
    }

    @Test
    @DisplayName("a batch that was made wrong is corrupt, although its CRC is right")
    @Must("corrupt")
    void wrongFromTheStart() {
        var wrong = copy(batch).putInt(BatchFormat.RECORD_COUNT, -3);
        BatchStamp.crc(wrong, 0, size);
        expect("inspect of a batch with -3 records and the right CRC", inspect("it", wrong, 0, size)).toBe(CORRUPT,
            "A CRC shows that nothing has changed since it was computed. It does not show that the fields make sense; `content` "
                + "looks at them, too.");
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.compare(BatchCalls.class);
    }
}
