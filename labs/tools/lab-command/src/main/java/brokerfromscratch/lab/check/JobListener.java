package brokerfromscratch.lab.check;

/** Receives events while a job runs. */
public interface JobListener {
    /** In {@code lab watch}, before each run. Returns false to leave out the checks until the next change. */
    default boolean wantsChecks() {
        return true;
    }

    default void ended(CheckResult check) {}

    /** In labs 31 to 38, where each step takes seconds. */
    default void stepIsGreen(int step, LabReport soFar) {}

    /** In labs 32 to 38: the lab's own moment has ended, and the earlier labs' checks can take minutes. */
    default void earlierLabsBegin(LabReport soFar) {}

    /** In labs 32 to 38: all checks of an earlier lab, such as "Lab 31", have passed again. */
    default void isStillGreen(String earlierLab) {}

    /** All other checks have ended. The moment takes some seconds. */
    default void momentBegins(LabReport soFar) {}

    /** The process of the learner's code waits for a debugger at this port of 127.0.0.1. */
    default void waitsForDebugger(int port) {}
}
