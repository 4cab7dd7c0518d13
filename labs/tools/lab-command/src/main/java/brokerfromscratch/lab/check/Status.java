package brokerfromscratch.lab.check;

/** The status of a check. */
public enum Status {
    PASSED,
    /** The code does not do what it must. */
    FAILED,
    /** The check has reached code that is not written yet. */
    TODO,
    /** The check has not run. */
    NOT_RUN
}
