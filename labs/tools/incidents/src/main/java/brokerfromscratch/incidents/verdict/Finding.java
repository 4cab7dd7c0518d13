package brokerfromscratch.incidents.verdict;

/**
 * One line of a verdict. If it does not hold, it names the symptom and not the cause.
 *
 * @param isJudged false if a wait ran out, so that it is unknown whether it holds
 */
public record Finding(boolean holds, String text, boolean isJudged) {
    public Finding(boolean holds, String text) {
        this(holds, text, true);
    }

    static Finding notJudged(String text) {
        return new Finding(false, text, false);
    }

    public static Finding of(boolean holds, String ifItHolds, String otherwise) {
        return new Finding(holds, holds ? ifItHolds : otherwise);
    }
}
