package brokerfromscratch.lab.check;

import java.util.ArrayList;
import java.util.List;

/**
 * Chooses the failure that a learner sees first. A named check was written for one mistake, but another mistake can fail in the
 * same place, and then its title points at correct lines. So the smallest case of the random calls comes first, unless the
 * first named check that fails has recognized a cause.
 */
final class Explanations {
    /** Begins a line with a cause that fits the failure. The testkit's {@code CheckFailure} has the same text. */
    static final String FITS = "A likely cause: ";

    private Explanations() {}

    /** Returns the same checks. Among those of a step that fail, the one that explains most comes first. */
    static List<CheckResult> bestFirst(List<CheckResult> checks) {
        var result = new ArrayList<>(checks);
        for (var random : checks.stream().filter(check -> check.isRandom() && hasValues(check)).toList()) {
            checks.stream().filter(check -> check.step() == random.step() && check.status() == Status.FAILED).findFirst()
                .filter(first -> first != random && random.causes().containsAll(first.causes()))
                .ifPresent(first -> result.add(result.indexOf(first), result.remove(result.indexOf(random))));
        }
        return result;
    }

    private static boolean hasValues(CheckResult check) {
        return check.status() == Status.FAILED && check.got() != null;
    }
}
