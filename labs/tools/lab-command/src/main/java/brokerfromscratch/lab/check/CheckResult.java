package brokerfromscratch.lab.check;

import brokerfromscratch.lab.steps.LabFile;
import java.io.Serializable;
import java.util.List;

/**
 * The result of a check, with everything that the reports show. It is sent from the process of the learner's code to this one.
 *
 * @param className simple name of its class
 * @param method    its method
 * @param title     the sentence that it tests
 * @param must      the name of its requirement; empty for none
 * @param isReview  true if it belongs to the code review of its step, and does not block the learner
 * @param step      from 1; 0 for the moment
 * @param message   one line with the reason of a failure; empty if it passed
 * @param expected  the expected value as text, perhaps with several lines; null if nothing was compared
 * @param got       the actual value in the same form
 * @param suspicion facts about the input, and {@link #causes} that fit; empty for none
 * @param where     the learner's lines in the stack trace: {@code Segment.recover, Segment.java:210}
 * @param output    the lines that the code has printed
 * @param unshown   the number of bytes that were not captured
 * @param broken    the requirement that its failure names; usually, and without a failure, it is {@code must}
 * @param earlierLab the number of the lab from which it is repeated, in labs 32 to 38; otherwise empty
 * @param isFileUnreadable true if it failed because it couldn't read a file of the learner, such as a manifest
 */
public record CheckResult(String className, String method, String title, String must, boolean isReview, int step,
        boolean isMoment, Status status, String message, String expected, String got, String suspicion, List<String> where,
        List<String> output, long unshown, double seconds, String broken, String earlierLab, boolean isFileUnreadable)
        implements Serializable {
    static final String TOOK_TOO_LONG = "it had not finished after";
    /** Begins the message of a check that cannot run on this system. It counts as passed, so that it blocks nobody. */
    static final String SKIPPED = "skipped: ";

    /** A result that names no requirement but its own. */
    public CheckResult(String className, String method, String title, String must, boolean isReview, int step, boolean isMoment,
            Status status, String message, String expected, String got, String suspicion, List<String> where, List<String> output,
            long unshown, double seconds) {
        this(className, method, title, must, isReview, step, isMoment, status, message, expected, got, suspicion, where, output,
            unshown, seconds, must, "", false);
    }

    /** A check that has not run yet. */
    static CheckResult planned(String className, String method, String title, String must, boolean isReview, int step,
            boolean isMoment) {
        return new CheckResult(className, method, title, must, isReview, step, isMoment, Status.NOT_RUN, "", null, null, "",
            List.of(), List.of(), 0, 0);
    }

    CheckResult ended(Status status, String message) {
        return withFinding(status, message, null, null, "", List.of());
    }

    CheckResult in(List<String> where) {
        return withFinding(status, message, expected, got, suspicion, List.copyOf(where));
    }

    CheckResult comparing(String expected, String got) {
        return withFinding(status, message, expected, got, suspicion, where);
    }

    CheckResult suspecting(String suspicion) {
        return withFinding(status, message, expected, got, suspicion, where);
    }

    CheckResult withoutCauses() {
        return suspecting(String.join("\n", suspicion.lines().filter(line -> !line.startsWith(Explanations.FITS)).toList()));
    }

    /** Returns this failure with another step as its cause, and without the requirement and the explanation of its own. */
    CheckResult causedBy(LabFile.Step other) {
        var cause = ("%syour code of step %d, in %s. This check passes when the finished code takes its place, so the code of "
            + "step %d is probably right.").formatted(Explanations.FITS, other.number(), other.file(), step);
        return new CheckResult(className, method, title, "", isReview, step, isMoment, status, message, expected, got, cause,
            where, output, unshown, seconds);
    }

    public CheckResult printing(List<String> output, long unshown) {
        return withRun(List.copyOf(output), unshown, seconds);
    }

    CheckResult lasting(double seconds) {
        return withRun(output, unshown, seconds);
    }

    private CheckResult withFinding(Status status, String message, String expected, String got, String suspicion,
            List<String> where) {
        return new CheckResult(className, method, title, must, isReview, step, isMoment, status, message, expected, got,
            suspicion, where, output, unshown, seconds, broken, earlierLab, isFileUnreadable);
    }

    private CheckResult withRun(List<String> output, long unshown, double seconds) {
        return new CheckResult(className, method, title, must, isReview, step, isMoment, status, message, expected, got,
            suspicion, where, output, unshown, seconds, broken, earlierLab, isFileUnreadable);
    }

    CheckResult breaking(String broken) {
        return new CheckResult(className, method, title, must, isReview, step, isMoment, status, message, expected, got,
            suspicion, where, output, unshown, seconds, broken, earlierLab, isFileUnreadable);
    }

    CheckResult withUnreadableFile() {
        return new CheckResult(className, method, title, must, isReview, step, isMoment, status, message, expected, got,
            suspicion, where, output, unshown, seconds, broken, earlierLab, true);
    }

    /** True if it has failed because of another requirement than its own, so that its title would mislead. */
    public boolean breaksAnother() {
        return !broken.equals(must);
    }

    /** {@code Class.method}. */
    public String name() {
        return className + "." + method;
    }

    /** Returns this check of an earlier lab as a part of the moment of a later one, in labs 31 to 38. */
    public CheckResult fromLab(String earlier) {
        var titleThere = "Lab %s, %s: %s".formatted(earlier, isMoment ? "the moment" : "step " + step, title);
        return new CheckResult(className, method, titleThere, must, false, 0, true, status, message, expected, got, suspicion,
            where, output, unshown, seconds, broken, earlier, isFileUnreadable);
    }

    /** True for a result of {@link #fromLab}. */
    public boolean isOfEarlierLab() {
        return !earlierLab.isEmpty();
    }

    public boolean passed() {
        return status == Status.PASSED;
    }

    public boolean failed() {
        return status == Status.FAILED;
    }

    /** True if it has failed, or has reached code that is not written yet. */
    public boolean isOpen() {
        return failed() || status == Status.TODO;
    }

    /** True if it counts as passed only because it cannot run on this system. */
    public boolean wasSkipped() {
        return passed() && message.startsWith(SKIPPED);
    }

    /** True if the check has given up because of a busy computer. The judge's {@code Attempts} has the same text. */
    boolean hasNoVerdict() {
        return message.startsWith(SKIPPED + "the computer is busy");
    }

    /** True for the last check of a step, which makes random calls. */
    public boolean isRandom() {
        return method.equals("randomCalls");
    }

    /** Returns the lines of the explanation that name a cause. The other lines are facts about the check. */
    public List<String> causes() {
        return suspicion.lines().filter(line -> line.startsWith(Explanations.FITS)).toList();
    }

    /** True if it has timed out while the computer was busy, which may be the reason. */
    public boolean isDoubtful() {
        return suspicion.equals(CheckInProgress.BUSY);
    }

    /** True if it was stopped by the time limit. */
    public boolean tookTooLong() {
        return status == Status.FAILED && message.startsWith(TOOK_TOO_LONG);
    }
}
