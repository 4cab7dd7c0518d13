package brokerfromscratch.testkit.random;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Makes the case of a seed. Evenly distributed numbers would find little, because code breaks where two values are equal or one
 * apart, and at the ends of a type. So each case has a style for its numbers, and prefers some of the operations.
 */
final class Cases {
    private static final long[] EDGES = {0, -1, 63, 64, 127, 128, 255, 256, 1_000, 16_384, 32_767, 65_536, 86_400_000,
        1L << 30, Integer.MAX_VALUE, Integer.MIN_VALUE, 3_000_000_000L, 1L << 32, 1_893_456_000_000L};
    private static final long[] FAR = {Integer.MAX_VALUE - 2, (1L << 32) - 2, 3_000_000_000L, 1_893_456_000_000L};
    private static final int MOST_CALLS = 30;
    private static final int MANY = 130;                 // more than fit into a byte, or into the cache of boxed numbers

    /** Tiny numbers often meet. So do shifted ones, but beyond an int, or beyond the cache of {@link Integer#valueOf}. */
    private enum Style { TINY, SMALL, SHIFTED, AWKWARD, MIXED }

    private final List<Operation> operations;
    private final SplittableRandom random;
    private final int seed;
    private final Style style;
    private final long shift;
    private final List<Long> earlier = new ArrayList<>(List.of(0L));

    private Cases(List<Operation> operations, int seed) {
        this.operations = operations;
        this.seed = seed;
        this.random = new SplittableRandom(seed);
        this.style = Style.values()[seed % Style.values().length];
        this.shift = FAR[random.nextInt(FAR.length)];
    }

    static List<Call> of(List<Operation> operations, int seed) {
        return new Cases(operations, seed).calls();
    }

    private List<Call> calls() {
        var objects = seed % 4 == 3 ? 2 : 1;
        var choices = weightedOperations();
        var calls = new ArrayList<Call>();
        var created = new boolean[objects];
        var repeated = seed % 24 == 0 ? random.nextInt(4) : -1;
        for (int left = 4 + random.nextInt(MOST_CALLS - 4); left > 0; left--) {
            var object = created[0] ? random.nextInt(objects) : 0;
            var call = call(object, created[object] ? choices.get(random.nextInt(choices.size())) : 0);
            calls.add(created[object] && repeated-- == 0 ? call.repeated(MANY) : call);
            created[object] = true;
        }
        return calls;
    }

    /** Returns each method's index up to four times. A method with more parameters has more cases, so it comes more often. */
    private List<Integer> weightedOperations() {
        var choices = new ArrayList<Integer>();
        for (int i = 1; i < operations.size(); i++) {
            choices.addAll(Collections.nCopies(random.nextInt(3) + (operations.get(i).domains().isEmpty() ? 1 : 2), i));
        }
        return choices;
    }

    private Call call(int object, int operation) {
        return new Call(object, operation, operations.get(operation).domains().stream().map(this::code).toList(), 1);
    }

    private long code(Domain domain) {
        if (!domain.isNumber() || domain.min() > -10 && domain.max() < 10) {
            var most = style == Style.TINY && domain.texts().size() > 2 && random.nextBoolean() ? 1 : domain.max();
            return random.nextLong(domain.min(), most + 1);
        }
        for (int tries = 0; tries < 10; tries++) {
            var number = number(domain, style == Style.MIXED ? Style.values()[random.nextInt(4)] : style);
            if (domain.contains(number)) {
                earlier.add(number);
                return number;
            }
        }
        return domain.simplest();
    }

    private long number(Domain domain, Style how) {
        var base = domain.simplest();
        return switch (how) {
            case TINY -> base + (random.nextInt(8) == 0 ? -1 : random.nextInt(4));
            case SMALL -> random.nextInt(3) == 0 ? related() : base + random.nextInt(-2, 13);
            case SHIFTED -> (random.nextInt(6) == 0 ? base : shiftedBase(domain)) + random.nextInt(-1, 4);
            case AWKWARD, MIXED -> awkward(domain);
        };
    }

    private long shiftedBase(Domain domain) {
        if (domain.contains(shift + 4)) {
            return shift;
        }
        return domain.contains(MANY + 4) ? MANY : domain.simplest();
    }

    private long awkward(Domain domain) {
        return switch (random.nextInt(8)) {
            case 0, 1, 2 -> EDGES[random.nextInt(EDGES.length)] + offBy();
            case 3 -> (random.nextBoolean() ? domain.min() : domain.max()) + offBy();
            case 4 -> random.nextLong() >> random.nextInt(64);
            case 5 -> domain.simplest() + random.nextInt(3);
            default -> related();
        };
    }

    /** Returns a recent number, or the sum or difference of two: for example, the time at which a timeout ends. */
    private long related() {
        var number = recent();
        if (!random.nextBoolean()) {
            number += random.nextInt(3) == 0 ? -recent() : recent();
        }
        return number + offBy();
    }

    private long recent() {
        return earlier.get(earlier.size() - 1 - random.nextInt(Math.min(earlier.size(), 8)));
    }

    private int offBy() {
        return random.nextBoolean() ? 0 : random.nextInt(-1, 2);
    }
}
