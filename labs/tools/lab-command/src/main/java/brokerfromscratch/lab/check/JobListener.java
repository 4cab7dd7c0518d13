package brokerfromscratch.lab.check;

import java.util.Optional;

/** Receives events while a job runs. */
public interface JobListener {
    /** Returns true to end a job that is still waiting to begin. {@link CheckEngine#abandon} ends one that has begun. */
    default boolean isCancelled() {
        return false;
    }

    /** Another command has been checking this lab for a while, and this job has to wait for it. */
    default void waitsForOtherCommand() {
        System.err.println("lab: this lab is also being checked in another window. Waiting for it to finish.");
    }

    /** The job no longer has to wait. Returns its result if that is known by now, so that nothing needs to run. */
    default Optional<LabReport> jobBegins() {
        return Optional.empty();
    }

    /** The job has run. A command that waits for it begins only after this call. */
    default void jobEnded(LabReport report) {}

    default void started(CheckResult check, LabReport soFar) {}

    default void ended(CheckResult check) {}

    /** In labs 31 to 38, where each step takes seconds. */
    default void stepIsGreen(int step, LabReport soFar) {}

    /** In labs 32 to 38: the lab's own moment has ended, and the earlier labs' checks can take minutes. */
    default void earlierLabsBegin(LabReport soFar) {}

    /** In labs 32 to 38: all checks of an earlier lab, such as "31", have passed again. */
    default void isStillGreen(String earlierLab) {}

    /** All other checks have ended. The moment takes some seconds. */
    default void momentBegins(LabReport soFar) {}

    /** The process of the learner's code waits for a debugger at this port of 127.0.0.1. */
    default void waitsForDebugger(int port) {}
}
