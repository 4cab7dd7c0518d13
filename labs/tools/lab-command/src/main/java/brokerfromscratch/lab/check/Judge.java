package brokerfromscratch.lab.check;

import java.io.Serializable;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * How the checks of a lab reach the learner's code: they call its classes, or they start it as a program. The engine leaves
 * each decision that depends on this to the judge. It is a plain value, because it crosses between processes.
 */
public sealed interface Judge extends Serializable permits ExerciseRun, InsideRun, OutsideRun {
    /** Returns the time limit of one check. */
    long limitMs(long usualMs);

    /** Returns the files to watch beside the sources and the checks. */
    List<Path> files();

    /** Returns the jars that only this lab has. */
    default List<Path> libraries() {
        return List.of();
    }

    /** Compiles the learner's code. */
    Optional<Problem> compile(CheckSession session, RunnerRequest request, LearnerClasses classes);

    /** Tells the checks in this process where the compiled code is. */
    void announce(LearnerClasses classes, LabClassPath classPath);

    /** Returns true if the class with this full name has checks to run. */
    default boolean isOfChecks(String className) {
        return className.endsWith("Check");
    }

    /** Returns the steps in the order in which they are checked. */
    List<Integer> inOrder(Stream<Integer> steps);

    /** Divides a class of checks into the parts that run together. */
    List<CheckPlan.CheckClass> parts(CheckPlan.CheckClass checks);

    /** Runs one such part, and returns its results. */
    List<CheckResult> run(ClassRun part, Set<Integer> red, List<UnrepeatableCode.Place> unrepeatable);

    /** Returns false for a check that is listed as not run, whatever the others do. */
    default boolean wants(CheckResult check) {
        return true;
    }

    /** True if the first check that fails ends the run. */
    boolean untilRed();

    /** Passes on to the listener what the end of this check means for its step. */
    void ended(CheckResult check, LabReport soFar, JobListener listener);

    /** True if these checks of a step, or of the moment, are enough to call it green or red. */
    default boolean isDecided(List<CheckResult> checks) {
        return !checks.isEmpty() && checks.stream().noneMatch(check -> check.status() == Status.NOT_RUN);
    }
}
