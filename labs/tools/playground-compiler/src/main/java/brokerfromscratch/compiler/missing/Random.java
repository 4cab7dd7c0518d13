package brokerfromscratch.compiler.missing;

/**
 * The linear congruential generator of 48 bits that the JDK's documentation specifies. TeaVM's own class ignores its seed.
 * Source: Knuth, "The Art of Computer Programming", section 3.2.1.
 */
public class Random extends BoundedRandom {
    private static final long MULTIPLIER = 0x5deece66dL;
    private static final long INCREMENT = 11;
    private static final int BITS = 48;

    private long state;

    public Random() {
        this(System.nanoTime());
    }

    public Random(long seed) {
        state = seed ^ MULTIPLIER;
    }

    /** Returns the highest bits of the next state, because the low ones repeat soon. */
    protected int next(int count) {
        state = state * MULTIPLIER + INCREMENT & (1L << BITS) - 1;
        return (int) (state >>> BITS - count);
    }

    @Override
    public int nextInt() {
        return next(32);
    }

    @Override
    public int nextInt(int bound) {
        requirePositive(bound);
        return (bound & bound - 1) == 0 ? (int) ((long) bound * next(31) >> 31) : remainderBelow(bound);
    }

    @Override
    public long nextLong() {
        return ((long) next(32) << 32) + next(32);
    }

    @Override
    public double nextDouble() {
        return (((long) next(26) << 27) + next(27)) * 0x1.0p-53;
    }

    @Override
    public void nextBytes(byte[] bytes) {
        var bits = 0;
        for (int i = 0; i < bytes.length; i++) {
            bits = i % Integer.BYTES == 0 ? nextInt() : bits >>> Byte.SIZE;
            bytes[i] = (byte) bits;
        }
    }
}
