package brokerfromscratch.lab.check;

import brokerfromscratch.lab.steps.LabFile;
import java.util.List;
import java.util.Optional;

/**
 * The result of a job.
 *
 * @param problem null if the checks ran
 * @param checks  in order: core steps, stretch steps, the moment
 * @param sources the {@link Fingerprint} of the sources when the job began
 */
public record LabReport(LabFile lab, Judge judge, Problem problem, List<CheckResult> checks, double seconds, String sources) {
    public LabReport {
        checks = List.copyOf(checks);
    }

    /** Creates a report whose sources are not known. */
    public LabReport(LabFile lab, Judge judge, Problem problem, List<CheckResult> checks, double seconds) {
        this(lab, judge, problem, checks, seconds, Fingerprint.UNKNOWN);
    }

    /** Returns the requirements of a step. */
    public List<CheckResult> ofStep(int step) {
        return checks.stream().filter(check -> check.step() == step && !check.isMoment() && !check.isReview()).toList();
    }

    /** Returns the checks that belong to the code review of a step. */
    public List<CheckResult> reviewOf(int step) {
        return checks.stream().filter(check -> check.step() == step && check.isReview()).toList();
    }

    /** In labs 32 to 38, this includes the checks of the earlier labs. */
    public List<CheckResult> ofMoment() {
        return checks.stream().filter(CheckResult::isMoment).toList();
    }

    public List<CheckResult> ofOwnMoment() {
        return ofMoment().stream().filter(check -> !check.isOfEarlierLab()).toList();
    }

    /** True if the step has requirements, and all of them passed. */
    public boolean isGreen(int step) {
        return isGreen(ofStep(step));
    }

    /** Returns the numbers of the green steps, in the order in which they were checked. */
    public List<Integer> greenSteps() {
        return checks.stream().map(CheckResult::step).distinct().filter(this::isGreen).toList();
    }

    /** Returns the numbers of the earlier labs whose checks have all passed again, in the order in which they were checked. */
    public List<String> greenEarlierLabs() {
        return checks.stream().filter(CheckResult::isOfEarlierLab).map(CheckResult::earlierLab).distinct()
            .filter(lab -> isGreen(checks.stream().filter(check -> check.earlierLab().equals(lab)).toList())).toList();
    }

    /** True if a random case of the step fails, and none of its examples does. */
    public boolean isInDoubt(int step) {
        var failed = ofStep(step).stream().filter(check -> check.status() == Status.FAILED).toList();
        return !failed.isEmpty() && failed.stream().allMatch(CheckResult::isRandom);
    }

    /** True for labs 31 to 38, whose checks use a whole program and usually end with the first failure. */
    public boolean isFromOutside() {
        return judge instanceof OutsideRun;
    }

    /** Returns the remarks of the code review. They block nobody. */
    public List<CheckResult> remarks() {
        return checks.stream().filter(check -> check.isReview() && check.isOpen()).toList();
    }

    /** Returns the first check that fails, or else the first one whose code is not written. */
    public Optional<CheckResult> next() {
        var open = checks.stream().filter(check -> check.isOpen() && !check.isReview()).toList();
        return open.stream().filter(CheckResult::failed).findFirst().or(() -> open.stream().findFirst());
    }

    public boolean isMomentGreen() {
        return isGreen(ofMoment());
    }

    public boolean isOwnMomentGreen() {
        return isGreen(ofOwnMoment());
    }

    /** True if the core steps and the moment have passed, and so have the earlier labs, unless the job leaves them out. */
    public boolean isAllGreen() {
        return isCoreGreen() && isGreen(ofMoment().stream().filter(judge::wants).toList());
    }

    /** Returns this report without what a moment that has passed has printed. */
    public LabReport withoutStory() {
        return new LabReport(lab, judge, problem, checks.stream()
            .map(check -> check.isMoment() && check.passed() ? check.printing(List.of(), 0) : check).toList(), seconds, sources);
    }

    /** If a check couldn't read a file, returns a report like that of a compile error, without results. Otherwise this one. */
    public LabReport withUnreadableFileAsProblem() {
        return checks.stream().filter(CheckResult::isFileUnreadable).findFirst()
            .map(check -> new Problem(Problem.Kind.FILE_UNREADABLE, check.message().lines().toList()))
            .map(unreadable -> new LabReport(lab, judge, unreadable, List.of(), seconds, sources)).orElse(this);
    }

    /** True if the moment has run and did not pass. */
    public boolean isMomentRed() {
        return ofMoment().stream().anyMatch(check -> check.status() != Status.NOT_RUN && !check.passed());
    }

    public boolean isCoreGreen() {
        return problem == null && lab.steps().stream()
            .allMatch(step -> step.kind() != LabFile.Kind.core || isGreen(step.number()));
    }

    /** The check named {@code Class.method}. */
    public Optional<CheckResult> check(String name) {
        return checks.stream().filter(check -> check.name().equals(name)).findFirst();
    }

    private static boolean isGreen(List<CheckResult> checks) {
        return !checks.isEmpty() && checks.stream().allMatch(CheckResult::passed);
    }
}
