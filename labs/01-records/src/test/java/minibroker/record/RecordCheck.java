package minibroker.record;

import static brokerfromscratch.testkit.check.Expect.expect;
import static minibroker.record.Readings.batch;
import static minibroker.record.Readings.batchOf;
import static minibroker.record.Readings.bytes;
import static minibroker.record.Readings.fields;
import static minibroker.record.Readings.framed;
import static minibroker.record.Readings.numbered;
import static minibroker.record.Readings.reading;

import brokerfromscratch.testkit.check.CheckFailure;
import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.RandomCheck;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.random.RandomCalls;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.record.internal.CompressionType;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(2)
@DisplayName("Read a record")
class RecordCheck {
    private static List<Record> read(ByteBuffer batch) {
        var records = new ArrayList<Record>();
        BatchRecords.of(batch, 0).forEach(records::add);
        return records;
    }

    /** Compares the records of a batch that Kafka's client has made. One field at a time, so that a failure names it. */
    private static void expectRecords(String what, ByteBuffer batch, List<Record> expected) {
        List<Record> found;
        try {
            found = read(batch);
        } catch (RuntimeException e) {
            throw new CheckFailure("the records of " + what, expected.size() + " records", e.toString(), "This batch is valid.");
        }
        expect("the number of records in " + what, found.size()).toBe(expected.size(),
            "Each call of readFields returns one record.");
        for (int i = 0; i < expected.size(); i++) {
            var of = " of record " + i + " in " + what;
            expect("the offset" + of, found.get(i).offset()).toBe(expected.get(i).offset(),
                "It is baseOffset + offsetDelta. An offset is a long: an int is too small after two thousand million records.");
            expect("the timestamp" + of, found.get(i).timestampMs()).toBe(expected.get(i).timestampMs(),
                "It is baseTimestamp + timestampDelta, a long.");
            expect("the key" + of, shown(found.get(i).key())).toBe(shown(expected.get(i).key()),
                "The key begins directly after its length. The length -1 means null, and 0 means empty.");
            expect("the value" + of, shown(found.get(i).value())).toBe(shown(expected.get(i).value()),
                "The value begins after the last byte of the key. Has `take` moved the position?");
            expect("the headers" + of, found.get(i).headers()).toBe(expected.get(i).headers(),
                "readHeaders(frame) reads them; it is called last.");
        }
    }

    static String shown(ByteBuffer bytes) {
        return bytes == null ? "null" : '"' + StandardCharsets.UTF_8.decode(bytes.duplicate()).toString() + '"';
    }

    @Test
    @DisplayName("a record has the fields that its producer has written")
    @Must("fields")
    void fieldsInOrder() {
        var large = 3_000_000_000L;
        var records = numbered(large, reading(1_893_456_000_000L, "c-1", "-18.1"), reading(0, "container-2", "-17.9, door open"),
            reading(1_000, "c-1", "x".repeat(300), new RecordHeader("ship", bytes("Aurora"))));
        expectRecords("a batch at offset " + large, batch(large, CompressionType.NONE, records), records);
        var withGaps = List.of(records.get(0), new Record(large + 90, 1, bytes("c"), bytes("v"), List.of()));
        expectRecords("a batch from which compaction has removed records", batch(large, CompressionType.NONE, withGaps),
            withGaps);
    }

    @Test
    @DisplayName("null is not the same as empty")
    @Must("null")
    void nulls() {
        var records = numbered(7, reading(1_000, null, "-18.1"), reading(1_000, "c-1", null), reading(1_000, "", ""));
        expectRecords("a batch with null and empty fields", batch(7, CompressionType.NONE, records), records);
    }

    @Test
    @DisplayName("a wrong length never leads into the next record")
    @Must("length")
    void wrongLengths() {
        var next = framed(14, fields(3, "c-2", 5, "-17.9", 0));
        for (int length : List.of(9, 20, 1_000, Integer.MAX_VALUE)) {
            var key = fields(length, "c-1", 3, "-18");
            expectMalformed("a key of %,d bytes, where 8 bytes of the record are left".formatted(length), batchOf(2,
                framed(key.remaining(), key), next));
            var value = fields(3, "c-1", length, "-18", 0);
            expectMalformed("a value of %,d bytes, where 4 bytes of the record are left".formatted(length), batchOf(2,
                framed(value.remaining(), value), next));
        }
        for (int length : List.of(-2, -100, Integer.MIN_VALUE)) {
            var key = fields(length, 5, "-18.1", 0);
            expectMalformed("a key of %,d bytes".formatted(length), batchOf(1, framed(key.remaining(), key)));
        }
    }

    @Test
    @DisplayName("a record that is longer than its fields is rejected")
    @Must("rest")
    void bytesLeft() {
        var fields = fields(3, "c-1", 5, "-18.1", 0, "xyz");
        expectMalformed("a record with three bytes after its last field", batchOf(1, framed(fields.remaining(), fields)));
    }

    private static void expectMalformed(String what, ByteBuffer batch) {
        String found;
        try {
            found = "records: " + read(batch).stream().map(record -> shown(record.key()) + "=" + shown(record.value())).toList();
        } catch (MalformedBatchException e) {
            return;
        } catch (RuntimeException | OutOfMemoryError e) {
            found = e.toString();
        }
        throw new CheckFailure("reading " + what, "MalformedBatchException", found,
            "Compare each length with `remaining()` of the frame before you use it, and look at the frame again at the end. Do "
                + "not add to a length that somebody else has sent: the sum can be too large for an int.");
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.compare(RecordCalls.class, 80);
    }
}
