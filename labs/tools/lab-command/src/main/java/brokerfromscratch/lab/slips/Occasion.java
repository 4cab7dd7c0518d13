package brokerfromscratch.lab.slips;

import brokerfromscratch.lab.pieces.Piece;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Why a project is compared with the book.
 *
 * @param step    the step that failed or was asked for, or {@link #WHOLE_LAB}
 * @param failure the failure's text. Differences at the lines that it names come first
 * @param trial   repeats the failed test. That takes time, so it is called only if the given code differs from the book's
 */
public record Occasion(Kind kind, int lab, int step, String failure, Supplier<WithOurAnswers> trial) {
    public static final int WHOLE_LAB = 0;

    /** Only a request gets all differences. The quick test of a rule doesn't need the rest of its step, but a check does. */
    public enum Kind { FAILED_CHECK, FAILED_RULE, COMPILE_ERROR, REQUEST }

    public Occasion(Kind kind, int lab, int step, String failure) {
        this(kind, lab, step, failure, () -> WithOurAnswers.UNKNOWN);
    }

    /** Returns a negative number for a piece of an earlier step, and a positive one for a later step. */
    int orderOf(Piece piece) {
        return piece.compareToStep(lab, step == WHOLE_LAB ? piece.step() : step);
    }

    boolean isFailedTest() {
        return kind == Kind.FAILED_CHECK || kind == Kind.FAILED_RULE;
    }

    boolean is(Kind other) {
        return kind == other;
    }

    boolean names(String placeOrName) {
        return Pattern.compile("\\b" + Pattern.quote(placeOrName) + "\\b").matcher(failure).find();
    }
}
