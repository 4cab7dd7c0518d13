package brokerfromscratch.testkit.shell;

/**
 * A command can't work on this broker, or can't work yet. It is an exception, so that {@code kill(leader())} stops halfway and a
 * script fails. It has no stack trace, because nothing is wrong with any code.
 */
final class Refusal extends IllegalStateException {
    private static final long serialVersionUID = 1;

    /** @param lines the reason, and then where the command works or what to type instead */
    Refusal(String... lines) {
        super(String.join("\n", lines));
    }

    @Override
    public Throwable fillInStackTrace() {
        return this;
    }
}
