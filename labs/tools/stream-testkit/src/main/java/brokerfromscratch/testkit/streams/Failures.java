package brokerfromscratch.testkit.streams;

import brokerfromscratch.testkit.check.CheckFailure;
import java.util.Objects;
import java.util.stream.Stream;

/** Finds out whether an exception that a check has caused reaches the caller, as it is or as the cause of another one. */
public final class Failures {
    private Failures() {}

    /** Returns true if the call throws this failure, and false if it returns. Any other exception is passed on. */
    public static boolean isPassedOn(RuntimeException failure, Runnable call) {
        try {
            call.run();
            return false;
        } catch (RuntimeException e) {
            if (Stream.<Throwable>iterate(e, Objects::nonNull, Throwable::getCause).noneMatch(cause -> cause == failure)) {
                throw e;
            }
            return true;
        }
    }

    /** Runs a call that gets an interrupt. It may end with any unchecked exception. The interrupt does not outlast it. */
    public static void mayBeInterrupted(Runnable call) {
        try {
            call.run();
        } catch (RuntimeException permitted) {
            // the program ends
        } finally {
            Thread.interrupted();
        }
    }

    /** Fails unless the call throws this failure. */
    public static void expectPassedOn(String what, RuntimeException failure, Runnable call, String facts) {
        if (!isPassedOn(failure, call)) {
            throw new CheckFailure(what, "the " + failure.getClass().getSimpleName(), "nothing", facts);
        }
    }
}
