package minibroker.simulator;

import java.util.SplittableRandom;

/**
 * Decides which unforced changes survive a power loss. In half of the cases all or none survive, because these extremes find
 * bugs of their own, and many independent random decisions would hardly ever produce them.
 */
enum PowerLoss {
    ALL, NONE, MIXED, MIXED_TOO;

    static PowerLoss draw(SplittableRandom random) {
        return values()[random.nextInt(values().length)];
    }

    boolean next(SplittableRandom random) {
        return this != NONE && (this == ALL || random.nextBoolean());
    }

    /** Returns the length of a file: between the forced and the written length. */
    int length(int forced, int written, SplittableRandom random) {
        return switch (this) {
            case ALL -> written;
            case NONE -> forced;
            case MIXED, MIXED_TOO -> Math.min(forced, written) + random.nextInt(Math.abs(forced - written) + 1);
        };
    }
}
