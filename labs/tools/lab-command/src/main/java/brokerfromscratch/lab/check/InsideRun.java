package brokerfromscratch.lab.check;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The checks of a layer call the learner's classes in their own process. They are fast, so all of them run each time. */
public record InsideRun() implements Judge {
    @Override
    public long limitMs(long usualMs) {
        return usualMs;
    }

    @Override
    public List<Path> files() {
        return List.of();
    }

    @Override
    public Optional<Problem> compile(CheckSession session, RunnerRequest request, LearnerClasses classes) {
        return session.compileSources(request, classes);
    }

    @Override
    public void announce(LearnerClasses classes, LabClassPath classPath) {
        // the class loader of the checks has the learner's classes
    }

    @Override
    public List<Integer> inOrder(Stream<Integer> steps) {
        return steps.toList();
    }

    @Override
    public List<CheckPlan.CheckClass> parts(CheckPlan.CheckClass checks) {
        return checks.parts();
    }

    @Override
    public List<CheckResult> run(ClassRun part, Set<Integer> red, List<UnrepeatableCode.Place> unrepeatable) {
        part.inProgress().blameBusyComputer(true);
        return part.withExperiments(red, unrepeatable);
    }

    @Override
    public boolean untilRed() {
        return false;
    }

    @Override
    public void ended(CheckResult check, LabReport soFar, JobListener listener) {
        // the complete report follows immediately
    }
}
