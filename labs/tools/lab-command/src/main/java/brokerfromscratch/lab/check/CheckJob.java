package brokerfromscratch.lab.check;

import brokerfromscratch.lab.steps.LabFile;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

/**
 * What is to be checked.
 *
 * @param sources    source folder of the learner's classes
 * @param finished   source folder of the finished layer, whose files are used instead of open ones
 * @param checks     source folder of the lab's checks
 * @param signatures the lab's {@code signatures.txt}; null if nothing is to be compared
 * @param work       a folder that this job may fill and empty: classes, output, {@code results.json}
 * @param only       names of checks, {@code Class.method} or {@code Class}, or a {@link #step}; empty means all
 * @param replaced   steps whose code is replaced by the finished code while others are checked, as if they were open
 * @param moment     when the lab's moment is to run
 * @param debug      the process waits for a debugger, and nothing has a time limit
 * @param seed       the only seed for checks that run with many seeds; null for all of them
 */
public record CheckJob(LabFile lab, Path sources, Path finished, Path checks, Path signatures, Path work, Set<String> only,
        Set<Integer> replaced, When moment, boolean debug, Long seed, Judge judge) {

    /** When the checks of the lab's last class run. */
    public enum When { NEVER, AFTER_GREEN_CORE, ALWAYS }

    public CheckJob {
        only = Set.copyOf(only);
        replaced = Set.copyOf(replaced);
    }

    /** What stands in {@link #only} for all checks of a step. */
    public static String step(int number) {
        return "step " + number;
    }

    /** Returns true if this job runs a check, unless an earlier one fails. */
    public boolean wants(CheckResult check) {
        return CheckPlan.isChosen(check, only, moment) && judge.wants(check);
    }

    /** After the checks have run: returns a class of the learner's that was loaded instead of a check or one of its tools. */
    public Optional<String> hiddenClassOfChecks() {
        var ofChecks = ChildLoader.classesIn(work.resolve("checks"));
        return ChildLoader.classesIn(new LearnerClasses(work, lab).folder()).stream()
            .filter(name -> ofChecks.contains(name) || name.matches("(brokerfromscratch|minibroker\\.simulator)\\..*"))
            .findFirst();
    }

    /** The same checks against other sources: a finished layer with a mistake in it, another correct solution. */
    public CheckJob withSources(Path sources) {
        return new CheckJob(lab, sources, finished, checks, signatures, work, only, replaced, moment, debug, seed, judge);
    }

    public CheckJob withSignatures(Path signatures) {
        return new CheckJob(lab, sources, finished, checks, signatures, work, only, replaced, moment, debug, seed, judge);
    }

    public CheckJob withWork(Path work) {
        return new CheckJob(lab, sources, finished, checks, signatures, work, only, replaced, moment, debug, seed, judge);
    }

    public CheckJob withOnly(Set<String> only) {
        return new CheckJob(lab, sources, finished, checks, signatures, work, only, replaced, moment, debug, seed, judge);
    }

    public CheckJob withReplaced(Set<Integer> replaced) {
        return new CheckJob(lab, sources, finished, checks, signatures, work, only, replaced, moment, debug, seed, judge);
    }

    public CheckJob withMoment(When moment) {
        return new CheckJob(lab, sources, finished, checks, signatures, work, only, replaced, moment, debug, seed, judge);
    }

    public CheckJob withDebug(boolean debug) {
        return new CheckJob(lab, sources, finished, checks, signatures, work, only, replaced, moment, debug, seed, judge);
    }

    public CheckJob withJudge(Judge judge) {
        return new CheckJob(lab, sources, finished, checks, signatures, work, only, replaced, moment, debug, seed, judge);
    }

    public CheckJob withSeed(Long seed) {
        return new CheckJob(lab, sources, finished, checks, signatures, work, only, replaced, moment, debug, seed, judge);
    }
}
