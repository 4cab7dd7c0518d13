package brokerfromscratch.console;

import java.util.concurrent.ExecutionException;

/** Something cannot be done. The message is for the user. */
final class Refusal extends RuntimeException {
    Refusal(String message) {
        super(message);
    }

    /** Returns the text for a failure. An error of Kafka keeps its name and its words, so that one can search for them. */
    static String words(Throwable failure) {
        var cause = failure instanceof ExecutionException ? failure.getCause() : failure;
        return cause instanceof Refusal ? cause.getMessage() : cause.getClass().getSimpleName() + ": " + cause.getMessage();
    }
}
