package brokerfromscratch.lab.classroom.deciding;

import brokerfromscratch.lab.classroom.common.Points;
import brokerfromscratch.lab.classroom.running.Grade;
import java.util.List;
import java.util.Optional;

/**
 * One version of a hand-in, one correction, or one person who has handed in nothing.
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

    static Entry missing(int person, String lab) {
        return new Entry(List.of(person), List.of(person), Grade.missing(lab), Version.Credit.NOBODY, Optional.empty(),
            List.of());
    }

    public boolean isCorrected() {
        return correction.isPresent();
    }

    public boolean isMissing() {
        return !isCorrected() && grade.state() == Grade.State.MISSING;
    }

    /** Returns false if it must be run again, or has a task that couldn't be judged. */
    public boolean isFinal() {
        return isCorrected() || !List.of(Grade.State.RUN_AGAIN, Grade.State.NOT_GRADED).contains(grade.state());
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
