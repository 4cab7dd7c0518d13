package minibroker.reconciliation;

import java.util.Collection;
import java.util.Objects;
import org.pcollections.TreePMap;

/** Counts how often each key was added and not removed again: an immutable multiset. The map has no zeros. */
record Counts<K>(TreePMap<K, Integer> byKey) {
    static <K extends Comparable<K>> Counts<K> empty() {
        return new Counts<>(TreePMap.<K, Integer>empty());
    }

    int of(K key) {
        return byKey.getOrDefault(key, 0);
    }

    /** Removes {@code before} once, and adds {@code after} once. Either may be null. */
    Counts<K> replace(K before, K after) {
        return Objects.equals(before, after) ? this : plus(before, -1).plus(after, 1);
    }

    /** Adds {@code change} to the count of each key. */
    Counts<K> plusAll(Collection<K> keys, int change) {
        var counts = this;
        for (var key : keys) {
            counts = counts.plus(key, change);
        }
        return counts;
    }

    private Counts<K> plus(K keyOrNull, int change) {
        if (keyOrNull == null) {
            return this;
        }
        var count = of(keyOrNull) + change;
        return new Counts<>(count == 0 ? byKey.minus(keyOrNull) : byKey.plus(keyOrNull, count));
    }
}
