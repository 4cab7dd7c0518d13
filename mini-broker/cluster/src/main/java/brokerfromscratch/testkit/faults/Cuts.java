package brokerfromscratch.testkit.faults;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The pairs of brokers between which nothing passes. Thread-safe. */
final class Cuts {
    private final Set<Set<Integer>> pairs = ConcurrentHashMap.newKeySet();

    void add(int one, int other) {
        pairs.add(Set.of(one, other));
    }

    void clear() {
        pairs.clear();
    }

    boolean isBetween(int one, int other) {
        return one != other && pairs.contains(Set.of(one, other));
    }

    boolean touches(int brokerId) {
        return pairs.stream().anyMatch(pair -> pair.contains(brokerId));
    }

    /** Returns the brokers with the fewest cuts first, because they are the most likely to reach the controller. */
    List<Integer> bestConnectedFirst(List<Integer> brokerIds) {
        return brokerIds.stream()
            .sorted(Comparator.comparingLong(id -> pairs.stream().filter(pair -> pair.contains(id)).count())).toList();
    }

    /** Returns true if a broker reaches none of the two others, which go on without it. */
    boolean leavesBehind(int brokerId, List<Integer> working) {
        var others = working.stream().filter(id -> id != brokerId).toList();
        return others.size() == 2 && !isBetween(others.get(0), others.get(1))
            && others.stream().allMatch(other -> isBetween(brokerId, other));
    }
}
