package minibroker.record;

import java.nio.ByteBuffer;

/**
 * Reads and writes integers in as few bytes as they need. The fields of a record use this format.
 *
 * <pre>
 *   300, zig-zag 600 = 0b100_1011000        each byte: 7 bits of the number, lowest first;
 *                                           the top bit is 1 if another byte follows
 *   D8 04            = 1_1011000 0_0000100
 * </pre>
 *
 * <p>Zig-zag encoding moves the sign into the lowest bit (0, -1, 1, -2 become 0, 1, 2, 3), so that small negative numbers are
 * short, too. An int takes at most 5 bytes, a long 10; a number that fits into an int has the same bytes as either type. Kafka:
 * {@code ByteUtils}.
 */
public final class Varint {
    private static final int MORE = 0x80;
    private static final int SEVEN_BITS = 0x7f;
    private static final long INT_BITS = 0xffff_ffffL;
    private static final int MAX_INT_BYTES = 5;
    private static final int MAX_LONG_BYTES = 10;

    private Varint() {}

    /**
     * Reads an int at the buffer's position, and moves the position past it.
     *
     * @throws IllegalArgumentException         if the fifth byte says that another one follows
     * @throws java.nio.BufferUnderflowException if the buffer ends inside the number
     */
    public static int readInt(ByteBuffer buffer) {
        return (int) unfold(readBits(buffer, MAX_INT_BYTES) & INT_BITS);
    }

    /** Reads a long of up to ten bytes, like {@link #readInt}. */
    public static long readLong(ByteBuffer buffer) {
        return unfold(readBits(buffer, MAX_LONG_BYTES));
    }

    /** Writes an int at the buffer's position, and moves the position past it. */
    public static void writeInt(ByteBuffer buffer, int value) {
        writeLong(buffer, value);
    }

    /** Writes a long, like {@link #writeInt}. */
    public static void writeLong(ByteBuffer buffer, long value) {
        var rest = fold(value);
        for (int i = sizeOfLong(value); i > 1; i--) {
            buffer.put((byte) (rest | MORE));
            rest = rest >>> 7;
        }
        buffer.put((byte) (rest & SEVEN_BITS));
    }

    /** Returns the number of bytes that {@link #writeInt} needs for this value. */
    public static int sizeOfInt(int value) {
        return sizeOfLong(value);
    }

    /** Returns the number of bytes that {@link #writeLong} needs for this value. */
    public static int sizeOfLong(long value) {
        var size = 1;
        for (var rest = fold(value) >>> 7; rest != 0; rest >>>= 7) {
            size++;
        }
        return size;
    }

    /** Zig-zag encodes a number: 0, -1, 1, -2, 2 become 0, 1, 2, 3, 4. Large results look negative, because a long has a sign. */
    private static long fold(long value) {
        return value < 0 ? -2 * (value + 1) + 1 : 2 * value;
    }

    /** Returns the number that {@link #fold} encoded. */
    private static long unfold(long bits) {
        return bits % 2 == 0 ? bits >>> 1 : ~(bits >>> 1);
    }

    /**
     * Reads the next number and joins the lower seven bits of its bytes. The first byte has the lowest bits.
     *
     * @throws IllegalArgumentException          {@link #tooLong}, if byte {@code maxBytes} says that another one follows
     * @throws java.nio.BufferUnderflowException if the buffer ends inside the number
     */
    private static long readBits(ByteBuffer buffer, int maxBytes) {
        var start = buffer.position();
        var bits = 0L;
        var shift = 0;
        byte next;
        do {
            if (shift == 7 * maxBytes) {
                throw tooLong(buffer, start, maxBytes);
            }
            next = buffer.get();
            bits += (next & 0x7fL) << shift;
            shift += 7;
        } while (next < 0);
        return bits;
    }

    /** @param start position of the number's first byte */
    private static IllegalArgumentException tooLong(ByteBuffer buffer, int start, int maxBytes) {
        var bytes = new StringBuilder();
        for (int i = start; i < start + maxBytes; i++) {
            bytes.append(" %02x".formatted(buffer.get(i)));
        }
        return new IllegalArgumentException("a varint for %s has at most %d bytes, this one is longer:%s"
                .formatted(maxBytes == MAX_INT_BYTES ? "int" : "long", maxBytes, bytes));
    }
}
