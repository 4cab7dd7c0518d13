package brokerfromscratch.testkit.story;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Shortens a list that fails, with Zeller's delta debugging: it leaves out a half, a quarter, an eighth and so on, as long
 * as the rest still fails. In the end, no single element can be left out.
 */
public final class Shrinker<S> {
    private static final int MAX_TRIES = 2_000;         // takes about two seconds, because a story takes about a millisecond

    private final Predicate<List<S>> fails;
    private int tries;

    /** @param fails returns true for the list to shorten, and always gives the same result for the same list */
    public Shrinker(Predicate<List<S>> fails) {
        this.fails = fails;
    }

    /** Returns a part of {@code failing}, in the same order, that also fails. */
    public List<S> shrink(List<S> failing) {
        var rest = List.copyOf(failing);
        var size = Math.max(1, rest.size() / 2);
        while (!rest.isEmpty() && tries < MAX_TRIES) {
            var shorter = withoutPieces(rest, size);
            if (shorter.size() == rest.size() && size == 1) {
                return rest;
            }
            size = shorter.size() == rest.size() ? size / 2 : Math.max(1, Math.min(size, shorter.size() / 2));
            rest = shorter;
        }
        return rest;
    }

    /** Replaces each element by a simpler one, if the list still fails then. */
    List<S> simplify(List<S> failing, UnaryOperator<S> simpler) {
        var rest = new ArrayList<>(failing);
        for (int i = 0; i < rest.size(); i++) {
            var before = rest.set(i, simpler.apply(rest.get(i)));
            if (!before.equals(rest.get(i)) && !fails.test(List.copyOf(rest))) {
                rest.set(i, before);
            }
        }
        return rest;
    }

    /** Tries to leave out each piece once. Starts at the end, because late elements are more often unnecessary. */
    private List<S> withoutPieces(List<S> list, int size) {
        var rest = list;
        for (var end = rest.size(); end > 0 && tries < MAX_TRIES; end -= size) {
            var start = Math.max(0, end - size);
            var candidate = new ArrayList<>(rest.subList(0, start));
            candidate.addAll(rest.subList(end, rest.size()));
            tries++;
            if (fails.test(List.copyOf(candidate))) {
                rest = candidate;
            }
        }
        return rest;
    }
}
