package brokerfromscratch.compiler.missing;

/**
 * SplitMix, which gives the same numbers for a seed as the JDK's class. The state is a counter that grows by an odd step, and
 * each number is that counter with its bits mixed. Source: Steele, Lea and Flood, "Fast Splittable Pseudorandom Number
 * Generators" (2014).
 */
public final class SplittableRandom extends BoundedRandom {
    private static final long GOLDEN_RATIO = 0x9e3779b97f4a7c15L;
    private static final int MIN_BIT_CHANGES = 24;

    private final long step;
    private long counter;

    public SplittableRandom(long seed) {
        this(seed, GOLDEN_RATIO);
    }

    private SplittableRandom(long seed, long step) {
        this.counter = seed;
        this.step = step;
    }

    public SplittableRandom split() {
        var seed = nextLong();
        var odd = fold(fold(fold(advance(), 33) * 0xff51afd7ed558ccdL, 33) * 0xc4ceb9fe1a85ec53L, 33) | 1;
        // A step with long runs of equal bits gives poor numbers, so every second bit of such a step is flipped.
        return new SplittableRandom(seed, Long.bitCount(fold(odd, 1)) < MIN_BIT_CHANGES ? odd ^ 0xaaaaaaaaaaaaaaaaL : odd);
    }

    @Override
    public long nextLong() {
        return fold(fold(fold(advance(), 30) * 0xbf58476d1ce4e5b9L, 27) * 0x94d049bb133111ebL, 31);
    }

    @Override
    public int nextInt() {
        return (int) (fold(fold(advance(), 33) * 0x62a9d9ed799705f5L, 28) * 0xcb24d0a5c88c35b3L >>> 32);
    }

    @Override
    public void nextBytes(byte[] bytes) {
        var bits = 0L;
        for (int i = 0; i < bytes.length; i++) {
            bits = i % Long.BYTES == 0 ? nextLong() : bits >>> Byte.SIZE;
            bytes[i] = (byte) bits;
        }
    }

    private long advance() {
        counter += step;
        return counter;
    }

    private static long fold(long bits, int distance) {
        return bits ^ bits >>> distance;
    }
}
