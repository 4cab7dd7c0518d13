package brokerfromscratch.lab.classroom.deciding;

import brokerfromscratch.lab.classroom.common.Points;
import brokerfromscratch.lab.classroom.running.Grade;
import java.util.List;
import java.util.Optional;

/**
 * One version of a hand-in, one correction, or one person without a graded file.
 *
 * @param people    their first keys
 * @param countsFor those of them whose mark this is
 * @param grade     with the points that count, unless a correction overrules it
 */
public record Entry(List<Integer> people, List<Integer> countsFor, Grade grade, Version.Credit credit,
        Optional<Correction> correction, List<SameCode.Match> sameCode) {

    static Entry corrected(int person, Grade overruled, Correction correction) {
        return new Entry(List.of(person), List.of(person), overruled, Version.Credit.NOBODY, Optional.of(correction), List.of());
    }

    /** @param grade says that nothing was handed in, or that a file is waiting */
    static Entry withoutMark(int person, Grade grade) {
        return new Entry(List.of(person), List.of(person), grade, Version.Credit.NOBODY, Optional.empty(), List.of());
    }

    public boolean isCorrected() {
        return correction.isPresent();
    }

    public boolean isMissing() {
        return !isCorrected() && grade.state() == Grade.State.MISSING;
    }

    public boolean isWaiting() {
        return grade.state() == Grade.State.WAITING;
    }

    /** Returns false if it's waiting, must be run again, or has a task that couldn't be judged. */
    public boolean isFinal() {
        var unfinished = List.of(Grade.State.WAITING, Grade.State.RUN_AGAIN, Grade.State.NOT_GRADED);
        return isCorrected() || !unfinished.contains(grade.state());
    }

    public Optional<Points> core() {
        return isCorrected() ? correction.map(Correction::core) : grade.core().map(Grade.Score::asPoints);
    }

    public Optional<Points> optional() {
        return isCorrected() ? correction.map(Correction::optional).filter(points -> points.max() > 0)
            : grade.optional().map(Grade.Score::asPoints);
    }

    public Optional<Points> total() {
        return core().map(core -> core.plus(optional().orElse(Points.ZERO)));
    }

    /** Returns the mark that may go to a platform. A correction can't be scaled while its lab's maximum isn't known. */
    public Optional<Points> forPlatform(boolean withOptional) {
        return (withOptional ? total() : core()).filter(points -> isFinal() && points.max() > 0);
    }
}
