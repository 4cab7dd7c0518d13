package brokerfromscratch.lab.check;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * What the checks have shown about one requirement of a step.
 *
 * <p>A random case names no requirement, because its last call often only reads what an earlier one has broken. So if no example
 * fails and a random case does, all requirements are in doubt.
 *
 * @param words as the page lists it
 * @param check the first one that has failed, or else the first one that has not passed, or else the first one
 */
public record RequirementMark(String name, String words, State state, CheckResult check) {
    /** In doubt means that its examples pass, but a random case may break it. Open is not written, or not run. */
    public enum State { HOLDS, IN_DOUBT, BROKEN, OPEN }

    /**
     * Returns the marks of a step in the order of the page, and then the random calls if only they are left. It is empty unless
     * the page has the requirement of each check. Seen from outside, each check is a requirement.
     */
    public static List<RequirementMark> ofStep(LabReport report, int step, Requirements page) {
        var checks = report.ofStep(step);
        if (report.isFromOutside()) {
            return checks.stream().map(check -> of(check.title(), check.must(), List.of(check), false)).toList();
        }
        var named = checks.stream().filter(check -> !check.isRandom()).collect(Collectors.groupingBy(CheckResult::must));
        if (named.isEmpty() || !page.names().containsAll(named.keySet())) {
            return List.of();
        }
        var marks = page.names().stream().filter(named::containsKey)
            .map(name -> of(page.words(name).orElseThrow(), name, checks, report.isInDoubt(step)))
            .collect(Collectors.toCollection(ArrayList::new));
        if (report.isInDoubt(step) || marks.stream().allMatch(mark -> mark.state == State.HOLDS)) {
            checks.stream().filter(check -> check.isRandom() && !check.passed())
                .forEach(random -> marks.add(of(random.title(), random.must(), List.of(random), false)));
        }
        return marks;
    }

    /** A check that breaks another requirement leaves its own open, because its later assertions have not run. */
    private static RequirementMark of(String words, String name, List<CheckResult> all, boolean isInDoubt) {
        var failed = all.stream().filter(check -> check.status() == Status.FAILED && check.broken().equals(name)).findFirst();
        var checks = all.stream().filter(check -> check.must().equals(name)).toList();
        var open = checks.stream().filter(check -> !check.passed()).findFirst();
        return failed.map(check -> new RequirementMark(name, words, State.BROKEN, check))
            .or(() -> open.map(check -> new RequirementMark(name, words, State.OPEN, check)))
            .orElseGet(() -> new RequirementMark(name, words, isInDoubt ? State.IN_DOUBT : State.HOLDS, checks.get(0)));
    }
}
