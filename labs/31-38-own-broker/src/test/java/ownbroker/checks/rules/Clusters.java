package ownbroker.checks.rules;

import java.util.List;
import java.util.stream.IntStream;

/** Chooses the nodes of a generated situation. */
final class Clusters {
    private Clusters() {}

    static int anySize(Dice dice) {
        return dice.laterOneIn(3) ? dice.oneOf(2, 4, 6, 7) : dice.oneOf(3, 5);
    }

    /** Ids are whatever the settings say: they can begin at 0, or be large and far apart. */
    static List<Integer> anyIds(Dice dice, int count) {
        var first = dice.laterOneIn(2) ? dice.oneOf(0, 1_001) : 1;
        return IntStream.range(0, count).mapToObj(index -> first + index * (first > 1 ? 10 : 1)).toList();
    }
}
