package minibroker.runtime;

import java.io.UncheckedIOException;

/**
 * Marks code that must not be left halfway, such as the replay of a record that is already in a log. A request may be what runs
 * it, and an exception would then end only that request. The broker would go on with a state that differs from its log.
 */
public final class StateChange {
    /** Created in advance, because a full heap may have no room for another one. */
    private static final Incomplete WITHOUT_MEMORY = new Incomplete("a change of state has run out of memory", null);

    private StateChange() {}

    /** Stops the broker. It is an {@code Error}, so that no request and no connection catches it. */
    public static final class Incomplete extends Error {
        private Incomplete(String message, Throwable cause) {
            super(message, cause);
        }
    }

    /**
     * Runs {@code change}. A disk error passes through unchanged, because the caller may know how to handle it.
     *
     * @param what names the change in the error message
     * @throws Incomplete if the change throws any other exception, or runs out of memory
     */
    public static void run(String what, Runnable change) {
        try {
            change.run();
        } catch (UncheckedIOException e) {
            throw e;
        } catch (RuntimeException | OutOfMemoryError e) {
            throw incomplete(what, e);
        }
    }

    private static Incomplete incomplete(String what, Throwable cause) {
        try {
            return new Incomplete(what + " has failed halfway, and going on could lose data: " + cause, cause);
        } catch (OutOfMemoryError e) {
            return WITHOUT_MEMORY;
        }
    }
}
