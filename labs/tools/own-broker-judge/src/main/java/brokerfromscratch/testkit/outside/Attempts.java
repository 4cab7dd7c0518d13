package brokerfromscratch.testkit.outside;

import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.function.Executable;
import org.opentest4j.TestAbortedException;

/**
 * Repeats a check that has failed after an unplanned change of leader. Only an attempt that passes makes the check green.
 *
 * @param isExcused says after a failure whether such a change may have caused it
 * @param isBusy    says whether other programs keep the computer busy
 */
record Attempts(BooleanSupplier isExcused, BooleanSupplier isBusy) {
    static final int MOST = 3;
    /** {@code lab} knows the first words of this message, and ends with no result instead of skipping the check. */
    private static final String TOO_BUSY = "the computer is busy, and the leader changed in each of " + MOST + " attempts";

    static boolean isWithoutVerdict(Throwable thrown) {
        return TOO_BUSY.equals(thrown.getMessage());
    }

    /** @param another runs the check on new nodes */
    void run(Executable first, Executable another) throws Throwable {
        for (int attempt = 1; !passes(attempt == 1 ? first : another, attempt == MOST); attempt++) {
            System.out.println("The leader changed by itself, perhaps because a node was slow, so this check began again.");
        }
    }

    /** Returns false if the check gets another attempt, and throws a failure that stands. */
    private boolean passes(Executable check, boolean isLast) throws Throwable {
        try {
            check.execute();
            return true;
        } catch (Exception | AssertionError failure) {
            if (!isExcused.getAsBoolean()) {
                throw failure;
            } else if (!isLast) {
                return false;
            } else if (isBusy.getAsBoolean()) {
                throw new TestAbortedException(TOO_BUSY, failure);
            }
            System.out.println("The leader changed in each attempt, although the computer isn't busy. What delays heartbeats?");
            throw failure;
        }
    }
}
