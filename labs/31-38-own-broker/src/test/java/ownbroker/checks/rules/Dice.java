package ownbroker.checks.rules;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/** The choices of one generated situation. They depend only on its number, and the later situations get larger. */
final class Dice {
    private final Random random;
    private final double progress;

    /** @param number from 1 to {@code count} */
    Dice(int number, int count) {
        // Neighbouring seeds would begin with almost the same choice.
        random = new Random(number * 0x9E3779B97F4A7C15L);
        progress = (double) number / count;
    }

    /** Both ends are included. */
    int between(int min, int max) {
        return min + random.nextInt(max - min + 1);
    }

    /** Prefers the two ends and their neighbours, where most mistakes are. */
    int edgeOr(int min, int max) {
        return oneIn(2) ? between(min, max) : Math.max(min, Math.min(max, oneOf(min, min + 1, max - 1, max, max)));
    }

    /** Returns a number whose upper limit grows from {@code min + 1} in the first situation to {@code max} in the middle. */
    int size(int min, int max) {
        return between(min, Math.min(max, min + 1 + (int) (2 * progress * (max - min))));
    }

    boolean oneIn(int chances) {
        return random.nextInt(chances) == 0;
    }

    /** The same, but never in the first third of the situations, which have only small and ordinary values. */
    boolean laterOneIn(int chances) {
        return progress > 1.0 / 3 && oneIn(chances);
    }

    boolean isInLastThird() {
        return progress > 2.0 / 3;
    }

    int oneOf(int... values) {
        return values[random.nextInt(values.length)];
    }

    <T> T oneOf(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    <T> List<T> shuffled(List<T> values) {
        var copy = new ArrayList<>(values);
        Collections.shuffle(copy, random);
        return copy;
    }

    byte[] bytes(int count) {
        var bytes = new byte[count];
        random.nextBytes(bytes);
        return bytes;
    }
}
