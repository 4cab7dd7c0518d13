package brokerfromscratch.incidents.verdict;

/** One line of a verdict. If it does not hold, it names the symptom and not the cause. */
public record Finding(boolean holds, String text) {
    public static Finding of(boolean holds, String ifItHolds, String otherwise) {
        return new Finding(holds, holds ? ifItHolds : otherwise);
    }
}
