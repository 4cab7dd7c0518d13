package brokerfromscratch.testkit.random;

import brokerfromscratch.testkit.story.Shrinker;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.function.LongFunction;
import java.util.function.Predicate;

/** Makes a failing case as short as possible, and its numbers as small as possible. The number of attempts is limited. */
final class Reduction {
    private final List<Operation> operations;
    private final Predicate<List<Call>> fails;
    private List<Call> smallest;
    private int attemptsLeft;

    Reduction(List<Operation> operations, List<Call> failing, Predicate<List<Call>> fails, int attempts) {
        this.attemptsLeft = attempts;
        this.operations = operations;
        this.smallest = failing;
        this.fails = fails;
    }

    List<Call> reduced() {
        List<Call> before;
        do {
            before = smallest;
            new Shrinker<Call>(this::accept).shrink(smallest);
            lowerTogether();
            for (int i = 0; i < smallest.size(); i++) {
                lowerArguments(i);
            }
        } while (!smallest.equals(before));
        return smallest;
    }

    /** Keeps the candidate if it still fails. */
    private boolean accept(List<Call> candidate) {
        if (!createsItsObjects(candidate) || attemptsLeft-- <= 0) {
            return false;
        }
        var isFailing = fails.test(candidate);
        smallest = isFailing ? candidate : smallest;
        return isFailing;
    }

    private static boolean createsItsObjects(List<Call> calls) {
        var created = new HashSet<Integer>();
        return calls.stream().allMatch(call -> created.add(call.object()) == (call.operation() == 0));
    }

    /** Many failures depend on the distance between numbers. So this moves all numbers that are near each other together. */
    private void lowerTogether() {
        for (long code : smallest.stream().flatMap(call -> call.codes().stream()).distinct().sorted().toList()) {
            for (var distance : new int[] {20, 0}) {
                var before = smallest;
                if (code > distance) {
                    lower(code, 0, lower -> moved(before, code, code + distance, lower - code));
                }
            }
        }
    }

    private List<Call> moved(List<Call> calls, long first, long last, long by) {
        return calls.stream().map(call -> {
            var changed = call;
            for (int i = 0; i < call.codes().size(); i++) {
                long code = call.codes().get(i);
                if (code >= first && code <= last && domain(call, i).contains(code + by)) {
                    changed = changed.with(i, code + by);
                }
            }
            return changed;
        }).toList();
    }

    private void lowerArguments(int index) {
        var repeated = smallest.get(index);
        lower(repeated.times(), 1, times -> replaced(index, repeated.repeated(times)));
        for (int i = 0; i < repeated.codes().size(); i++) {
            var call = smallest.get(index);
            var argument = i;
            lower(call.codes().get(i), domain(call, i).simplest(), code -> replaced(index, call.with(argument, code)));
        }
    }

    private Domain domain(Call call, int argument) {
        return operations.get(call.operation()).domains().get(argument);
    }

    private List<Call> replaced(int index, Call call) {
        var calls = new ArrayList<>(smallest);
        calls.set(index, call);
        return calls;
    }

    /** Tries the goal and its neighbours, and then halves the distance between a number that passes and one that fails. */
    private void lower(long failing, long goal, LongFunction<List<Call>> caseWith) {
        var passing = goal;
        for (int i = 0; i < 3; i++) {
            passing = goal + i * Long.signum(Long.compare(failing, goal));
            if (passing == failing || isSmaller(caseWith.apply(passing))) {
                return;
            }
        }
        for (var known = failing; Math.abs(known - passing) > 1;) {
            var middle = passing + (known - passing) / 2;
            if (isSmaller(caseWith.apply(middle))) {
                known = middle;
            } else {
                passing = middle;
            }
        }
    }

    private boolean isSmaller(List<Call> candidate) {
        return !candidate.equals(smallest) && accept(candidate);
    }
}
