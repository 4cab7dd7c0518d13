package brokerfromscratch.lab.check;

import brokerfromscratch.lab.check.IdentityComparisons.Comparison;
import brokerfromscratch.lab.check.UnrepeatableCode.Place;
import brokerfromscratch.lab.steps.LabFile;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Runs the checks of one class. If they fail, it looks for the cause by experiment: it repeats them with the finished code of the
 * other steps, with the learner's classes loaded anew, or with {@code equals} for {@code ==}. Only what such an experiment
 * confirms is named.
 *
 * @param send receives a result again if an experiment has changed it
 */
record ClassRun(CheckPlan.CheckClass checks, RunnerRequest request, RunLoaders loaders, CheckInProgress inProgress,
        EqualsTrial equalsTrial, Consumer<RunnerMessage> send) {

    /**
     * @param red          the steps that have failed so far
     * @param unrepeatable in all files of the learner
     */
    boolean isRed(Set<Integer> red, List<Place> unrepeatable) {
        return request.judge().run(this, red, unrepeatable).stream().anyMatch(check -> !check.passed());
    }

    List<CheckResult> once(Set<Integer> red) {
        return run(checks, loaders.without(replaced(red)), false);
    }

    List<CheckResult> withExperiments(Set<Integer> red, List<Place> unrepeatable) {
        var results = once(red);
        var without = replaced(red);
        if (results.stream().anyMatch(ClassRun::hasFailed) && request.limitMs() > 0) {
            var suspects = unrepeatable.stream().filter(place -> isInThisStep(place.file())).toList();
            var places = thatFit(suspects, results, without);
            if (!places.isEmpty()) {
                results.stream().filter(ClassRun::hasFailed).forEach(check -> tell(naming(places, check)));
            } else if (!checks.isMoment() && suspects.stream().allMatch(Place::isStaticField)) {       // others can pass by luck
                results = blamesIdentity(results, without) ? results : withoutFaultsOfOthers(results, without, red);
            }
        }
        return results;
    }

    /**
     * The finished files take the place of open ones, except in the step that is checked. Of the classes that belong to a step as
     * a whole, it sees only those that are green, and its own. A step can also be checked without the learner's code of later
     * steps, so that their mistakes do not make it red.
     */
    private Set<Integer> replaced(Set<Integer> red) {
        var without = new HashSet<>(request.replaced());
        red.stream().filter(request.lab()::isReplacedIfRed).forEach(without::add);
        request.lab().steps().stream().filter(step -> step.number() == checks.step())
            .forEach(step -> without.addAll(step.without()));
        without.remove(checks.step());
        return without;
    }

    private boolean isInThisStep(String file) {
        var steps = request.lab().steps().stream().filter(step -> step.file().equals(file)).map(LabFile.Step::number).toList();
        return checks.isMoment() || steps.isEmpty() || steps.contains(checks.step());
    }

    /**
     * A static field fits if the first failure needs the checks before it, or if random calls have seen that objects share
     * something. The clock and random numbers fit if two equal runs differ, and in each layer of the broker, because a layer must
     * not use them. A moment is too slow to be repeated, and its brokers share their static fields.
     */
    private List<Place> thatFit(List<Place> places, List<CheckResult> results, Set<Integer> without) {
        var isLayer = request.lab().packageName().startsWith("minibroker");
        if (places.isEmpty() || checks.isMoment()) {
            return isLayer ? places : List.of();
        }
        var first = results.stream().filter(ClassRun::hasFailed).findFirst().orElseThrow();
        var alone = alone(first, without);
        var varies = differ(alone, alone(first, without));
        var isShared = !varies && differ(first, alone)
            || results.stream().anyMatch(check -> check.suspicion().contains("objects share some state"));
        return places.stream().filter(place -> place.isStaticField() ? isShared : varies || isLayer).toList();
    }

    private CheckResult alone(CheckResult check, Set<Integer> without) {
        return run(checks.only(check), loaders.fresh(without), true).stream().findFirst().orElse(check);
    }

    private static boolean differ(CheckResult one, CheckResult other) {
        return one.status() != other.status() || !Objects.equals(one.got(), other.got());
    }

    private static CheckResult naming(List<Place> places, CheckResult check) {
        var causes = places.stream().map(place -> Explanations.FITS + place.inWords()).distinct()
            .collect(Collectors.joining("\n"));
        return check.suspecting((check.suspicion() + "\n" + causes).strip());
    }

    /**
     * Names {@code ==} if the first failed check passes with {@code equals}. This is proved, so it replaces what the check has
     * guessed. Of several comparisons, it names only the first one that is enough alone, if there is one.
     */
    private boolean blamesIdentity(List<CheckResult> results, Set<Integer> without) {
        var first = results.stream().filter(ClassRun::hasFailed).findFirst().orElseThrow();
        var all = equalsTrial.suspects().stream().filter(each -> isInThisStep(each.file().getFileName().toString())).toList();
        if (all.isEmpty() || alone(first, without).passed() || !passesWithEquals(first, all, without)) {
            return false;
        }
        var guilty = all.stream().map(List::of).filter(one -> all.size() == 1 || passesWithEquals(first, one, without))
            .findFirst().orElse(all);
        var cause = "%s%s tests for the same object, not for equal content. This check passes with `equals` in its place."
            .formatted(Explanations.FITS, guilty.stream().map(Comparison::inWords).collect(Collectors.joining(" or ")));
        tell(first.suspecting((cause + "\n" + first.withoutCauses().suspicion()).strip()));
        return true;
    }

    private boolean passesWithEquals(CheckResult check, List<Comparison> replaced, Set<Integer> without) {
        return equalsTrial.compile(replaced, request).map(copy -> run(checks.only(check), loaders.fresh(copy, without), true))
            .filter(again -> again.size() == 1 && again.get(0).passed()).isPresent();
    }

    /**
     * Runs failed checks again with the finished code of the learner's other steps. If they pass then, the fault is in one of
     * those. If that one is red, the learner knows it already, and these checks count as passed. Otherwise they name it.
     */
    private List<CheckResult> withoutFaultsOfOthers(List<CheckResult> results, Set<Integer> without, Set<Integer> red) {
        var others = request.lab().steps().stream().filter(step -> !without.contains(step.number()))
            .filter(step -> !step.file().equals(request.lab().step(checks.step()).file()))
            .sorted(Comparator.comparing(step -> !red.contains(step.number()))).toList();
        var finished = new HashSet<>(without);
        others.forEach(step -> finished.add(step.number()));
        if (others.isEmpty() || !run(checks, loaders.without(finished), true).stream().allMatch(CheckResult::passed)) {
            return results;
        }
        finished.retainAll(without);
        for (var step : others) {
            finished.add(step.number());
            var again = run(checks, loaders.without(finished), true);
            if (again.stream().allMatch(CheckResult::passed)) {
                var amended = red.contains(step.number()) ? again : blame(step, results);
                amended.forEach(this::tell);
                return amended;
            }
        }
        return results;
    }

    private static List<CheckResult> blame(LabFile.Step step, List<CheckResult> results) {
        return results.stream().map(check -> check.passed() ? check : check.causedBy(step)).toList();
    }

    private List<CheckResult> run(CheckPlan.CheckClass some, ClassLoader loader, boolean silently) {
        inProgress.prepare(new CheckCalls(loader), loaders.learner(), request.limitMs());
        return inProgress.run(some.in(loader), loader, silently);
    }

    private void tell(CheckResult check) {
        send.accept(new RunnerMessage.Ended(check));
    }

    private static boolean hasFailed(CheckResult check) {
        return check.status() == Status.FAILED;
    }
}
