package brokerfromscratch.lab;

/** A problem that the user can solve. The message says what is wrong and what helps. */
public sealed class LabException extends RuntimeException permits WrongUse, NotJudged {
    public LabException(String message) {
        super(message);
    }

    public LabException(String message, Throwable cause) {
        super(message, cause);
    }
}
