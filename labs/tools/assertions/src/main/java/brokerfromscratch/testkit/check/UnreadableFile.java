package brokerfromscratch.testkit.check;

/**
 * Fails a check that can't read a file of the learner that the compiler doesn't see, such as a manifest. It counts like any other
 * failure, but {@code lab watch} shows it like a compile error, because it says nothing about the check's step.
 */
public final class UnreadableFile extends AssertionError {
    private static final long serialVersionUID = 1;

    /** @param message names the file and, if possible, the line */
    public UnreadableFile(String message) {
        super(message);
    }
}
