package brokerfromscratch.compiler.missing;

/** Kafka's tables throw this if they contradict themselves. */
public final class ExceptionInInitializerError extends LinkageError {
    public ExceptionInInitializerError(String message) {
        super(message);
    }
}
