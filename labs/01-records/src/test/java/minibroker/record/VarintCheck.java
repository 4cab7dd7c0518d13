package minibroker.record;

import static brokerfromscratch.testkit.check.Expect.expect;
import static minibroker.record.Readings.hex;
import static minibroker.record.Readings.ofHex;

import brokerfromscratch.testkit.check.CheckFailure;
import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.RandomCheck;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.random.RandomCalls;
import java.nio.BufferOverflowException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import org.apache.kafka.common.utils.internals.ByteUtils;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(1)
@DisplayName("Write small numbers in one byte")
class VarintCheck {
    private static final String ZIG_ZAG = "Zig-zag comes first: 0, -1, 1, -2, 2 become 0, 1, 2, 3, 4.";
    private static final String SIGN = "After zig-zag, the highest bit of a large number is 1, so Java takes it for a negative "
        + "number. Then `bits > 127` is false too early, and `>>` fills up with ones. Use `&` and `>>>`.";
    private static final String POSITION = "The next field begins directly after the number.";

    private record Example(long number, String hex, String suspicion) {}

    private static final List<Example> EXAMPLES = List.of(
        new Example(0, "00", "0 has one byte."),
        new Example(-1, "01", ZIG_ZAG),
        new Example(1, "02", ZIG_ZAG),
        new Example(-2, "03", ZIG_ZAG),
        new Example(63, "7e", "63 becomes 126, which has 7 bits. So one byte is enough, and no other byte follows."),
        new Example(64, "80 01", "64 becomes 128, which has 8 bits. The first byte has the lowest 7 of them, and its highest "
            + "bit is 1, because another byte follows."),
        new Example(300, "d8 04", "300 becomes 600. The byte with the lowest 7 bits comes first."),
        new Example(49_152, "80 80 06", "The lowest 14 bits are 0, but higher ones are not. Continue as long as any higher bit "
            + "is 1."),
        new Example(Integer.MIN_VALUE, "ff ff ff ff 0f", "Do the zig-zag with a long: an int loses its highest bit when you "
            + "shift it to the left."),
        new Example(1L << 31, "80 80 80 80 10", "This number does not fit into an int. Use longs everywhere."),
        new Example(Long.MAX_VALUE, "fe ff ff ff ff ff ff ff ff 01", SIGN),
        new Example(Long.MIN_VALUE, "ff ff ff ff ff ff ff ff ff 01", SIGN));

    @Test
    @DisplayName("a number is written 7 bits at a time, the lowest ones first")
    @Must("write")
    void writes() {
        for (var example : EXAMPLES) {
            expect("the bytes of " + example.number, written(example.number)).toBe(example.hex, example.suspicion);
        }
    }

    @Test
    @DisplayName("any number has the bytes that Kafka writes for it")
    @Must("write")
    void agreesWithKafka() {
        for (int seed = 1; seed <= 2_000; seed++) {
            var random = new Random(seed);
            var number = random.nextLong() >> random.nextInt(64);
            var kafkas = ByteBuffer.allocate(10);
            ByteUtils.writeVarlong(number, kafkas);
            expect("the bytes of " + number, written(number)).toBe(hex(kafkas.flip()), SIGN);
        }
    }

    private static String written(long number) {
        var buffer = ByteBuffer.allocate(30).position(3);
        try {
            if (number == (int) number) {
                Varint.writeInt(buffer, (int) number);
            } else {
                Varint.writeLong(buffer, number);
            }
        } catch (BufferOverflowException e) {
            throw new CheckFailure("the bytes of " + number, "at most 10", "more than 27", SIGN);
        }
        return buffer.position() == 3 ? "none" : hex(buffer.flip().position(3));
    }

    @Test
    @DisplayName("a number is read from its bytes")
    @Must("read")
    void reads() {
        for (var example : EXAMPLES) {
            expectNumber("readLong of " + example.hex, example, Varint::readLong);
            if (example.number == (int) example.number) {
                expectNumber("readInt of " + example.hex, example, buffer -> (long) Varint.readInt(buffer));
            }
        }
    }

    private interface Read {
        long from(ByteBuffer buffer);
    }

    private static void expectNumber(String what, Example example, Read read) {
        var bytes = ofHex(example.hex);
        var buffer = ByteBuffer.allocate(40).position(5).put(bytes.duplicate()).put((byte) 1).position(5);
        try {
            expect(what, read.from(buffer)).toBe(example.number, "The first byte has the lowest 7 bits. Make each byte a long "
                + "before you shift it: `(long) (b & 0x7f) << 7 * i`. At the end, undo the zig-zag.");
        } catch (BufferUnderflowException | IllegalArgumentException e) {
            throw new CheckFailure(what, String.valueOf(example.number), e.toString(),
                "The last byte is the first one whose highest bit is 0. A byte has a sign in Java, so look at the bit: `(b & "
                    + "0x80) == 0`.");
        }
        expect("the bytes that " + what + " has read", buffer.position() - 5).toBe(bytes.remaining(), POSITION);
    }

    @Test
    @DisplayName("a number that never ends is rejected after 5 bytes, or after 10")
    @Must("long")
    void tooLong() {
        for (var hex : List.of("80 81 82 83 84 85 86 87 88 89 01 00", "80 80 80 80 80 00", "ff ff ff ff ff")) {
            expectRejected("readInt of " + hex, () -> Varint.readInt(ofHex(hex)));
        }
        expectRejected("readLong of 11 bytes", () -> Varint.readLong(ofHex("80 81 82 83 84 85 86 87 88 89 00")));
    }

    private static void expectRejected(String what, Runnable read) {
        String result;
        try {
            read.run();
            result = "a number";
        } catch (BufferUnderflowException e) {
            result = e.toString();
        } catch (IllegalArgumentException e) {
            return;
        }
        throw new CheckFailure(what, "IllegalArgumentException", result, "The bytes come from somebody else. If you read on as "
            + "long as the highest bit is 1, they decide how far you read. An int has at most 5 bytes.");
    }

    @Test
    @DisplayName("if the last bytes of a number are missing, it is not taken for a smaller one")
    @Must("short")
    void incomplete() {
        for (var hex : List.of("80", "d8 84", "ff ff ff ff")) {
            String result;
            try {
                result = String.valueOf(Varint.readInt(ofHex(hex)));
            } catch (BufferUnderflowException e) {
                continue;
            } catch (IllegalArgumentException e) {
                result = e.toString();
            }
            throw new CheckFailure("readInt of " + hex + ", where the buffer ends", "BufferUnderflowException", result,
                "The highest bit of the last byte says that another one follows. `buffer.get()` throws this exception when "
                    + "nothing is left; let it out.");
        }
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.compare(VarintCalls.class, 100);
    }
}
