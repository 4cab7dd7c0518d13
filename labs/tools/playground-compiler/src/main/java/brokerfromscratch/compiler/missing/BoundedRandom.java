package brokerfromscratch.compiler.missing;

import java.util.random.RandomGenerator;

/**
 * Derives numbers below a bound from random bits, with the same results as the JDK. TeaVM's own methods give other ones.
 *
 * <p>A number is drawn again if it is in the last, incomplete multiple of the bound, because that would favour small results.
 * Unlike in the JDK, the size of a range must fit into the type of its bounds.
 */
public abstract class BoundedRandom implements RandomGenerator {
    @Override
    public int nextInt(int bound) {
        return nextInt(0, bound);
    }

    @Override
    public int nextInt(int origin, int bound) {
        var size = Math.subtractExact(bound, origin);
        requirePositive(size);
        return origin + ((size & size - 1) == 0 ? nextInt() & size - 1 : remainderBelow(size));
    }

    final int remainderBelow(int size) {
        var drawn = nextInt() >>> 1;
        return drawn - drawn % size > Integer.MAX_VALUE - (size - 1) ? remainderBelow(size) : drawn % size;
    }

    @Override
    public long nextLong(long bound) {
        requirePositive(bound);
        if ((bound & bound - 1) == 0) {
            return nextLong() & bound - 1;
        }
        var drawn = nextLong() >>> 1;
        return drawn - drawn % bound > Long.MAX_VALUE - (bound - 1) ? nextLong(bound) : drawn % bound;
    }

    @Override
    public long nextLong(long origin, long bound) {
        return origin + nextLong(Math.subtractExact(bound, origin));
    }

    static void requirePositive(long size) {
        if (size <= 0) {
            throw new IllegalArgumentException("bound must be positive");
        }
    }
}
