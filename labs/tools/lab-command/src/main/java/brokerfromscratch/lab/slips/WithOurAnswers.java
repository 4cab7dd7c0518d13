package brokerfromscratch.lab.slips;

/** What a failed test does in a copy of the reader's project that has our answer to every task. */
public enum WithOurAnswers {
    /** The cause is in an answer, whatever else the reader has changed. */
    PASSES,
    /** The cause is outside the answers. This includes a project in which ours don't compile. */
    FAILS,
    UNKNOWN
}
