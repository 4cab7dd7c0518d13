package brokerfromscratch.compiler.missing;

import java.util.stream.IntStream;
import java.util.zip.Checksum;

/** The checksum of record batches (RFC 3720), computed with a table of the remainders of all bytes. */
public final class CRC32C implements Checksum {
    private static final int REVERSED_POLYNOMIAL = 0x82f63b78;
    private static final int[] REMAINDERS = IntStream.range(0, 256).map(CRC32C::remainderOf).toArray();

    private int remainder = -1;

    private static int remainderOf(int value) {
        var bits = value;
        for (int i = 0; i < Byte.SIZE; i++) {
            bits = (bits & 1) == 0 ? bits >>> 1 : bits >>> 1 ^ REVERSED_POLYNOMIAL;
        }
        return bits;
    }

    @Override
    public void update(int value) {
        remainder = remainder >>> Byte.SIZE ^ REMAINDERS[(remainder ^ value) & 0xff];
    }

    @Override
    public void update(byte[] bytes, int offset, int length) {
        for (int i = offset; i < offset + length; i++) {
            update(bytes[i]);
        }
    }

    @Override
    public long getValue() {
        return ~remainder & 0xffffffffL;
    }

    @Override
    public void reset() {
        remainder = -1;
    }
}
