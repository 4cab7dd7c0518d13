package brokerfromscratch.lab;

import java.io.IOException;

/** The checks of a lab gave no result, for a reason that is not in the learner's code. The exit code is 3. */
public final class NotJudged extends LabException {
    public static final int EXIT_CODE = 3;

    public NotJudged(String message) {
        super(message);
    }

    public NotJudged(String message, Throwable cause) {
        super(message, cause);
    }

    /** Returns the cause alone, without the message's opening words and its advice, for a row in a table. */
    public String reason() {
        return getMessage().replaceFirst("^your code was not judged(, because|:) ", "").split("\\. |\\.?\\R|\\.$", 2)[0];
    }

    /** @param what did not happen during this time */
    public static NotJudged busy(String what, long afterMs) {
        return new NotJudged(("your code was not judged, because the computer is busy: %s within %d s. "
            + "Try again when other programs are using less CPU.").formatted(what, afterMs / 1_000));
    }

    public static NotJudged byDisk(IOException cause) {
        return new NotJudged(("your code was not judged, because a file can't be used (%s). "
            + "Check that the disk has room and that you may write there, and then try again.").formatted(cause), cause);
    }

    /** For a failure of our own processes. */
    public static NotJudged broken(String why) {
        return new NotJudged("your code was not judged, because %s. Try again, and if it happens again, run %s doctor"
            .formatted(why, OperatingSystem.labCommand()));
    }
}
