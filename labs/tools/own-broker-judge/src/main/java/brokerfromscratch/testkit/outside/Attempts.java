package brokerfromscratch.testkit.outside;

import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.function.Executable;
import org.opentest4j.TestAbortedException;

/**
 * Repeats a check that a slow computer may have disturbed. Only an attempt that passes makes the check green.
 *
 * <p>There are two disturbances. In labs 31 to 35, a broker is right to remove a late client from its group, so a failure is
 * excused if the check's process stood still, or if one of its members was silent for over half its timeout. From lab 37 until
 * step 38.2, a right broker can't survive every election, so a failure is excused if DescribeQuorum has shown an election that
 * the check didn't cause.
 *
 * @param isExcused says after a failure whether the disturbance has happened and may have caused it
 * @param isBusy    says whether other programs keep the computer busy
 */
record Attempts(Disturbance disturbance, BooleanSupplier isExcused, BooleanSupplier isBusy) {
    static final int MOST = 3;
    /** {@code lab} knows these first words of a message, and ends with no result instead of skipping the check. */
    private static final String TOO_BUSY = "the computer is busy, and ";

    enum Disturbance {
        ELECTION("the leader changed", "The leader changed by itself, perhaps because a node was slow",
            "The leader changed in each attempt, although the computer isn't busy. What delays heartbeats?"),
        LATE_CLIENT("the check's own client was late", "The check's own client was late, perhaps because the computer was busy",
            "The check's own client was late in each attempt, although the computer isn't busy. Is a response slow?");

        private final String event;
        private final String reasonToRepeat;
        private final String onIdleComputer;

        Disturbance(String event, String reasonToRepeat, String onIdleComputer) {
            this.event = event;
            this.reasonToRepeat = reasonToRepeat;
            this.onIdleComputer = onIdleComputer;
        }
    }

    static boolean isWithoutVerdict(Throwable thrown) {
        return thrown instanceof TestAbortedException && String.valueOf(thrown.getMessage()).startsWith(TOO_BUSY);
    }

    /** @param another runs the check on new nodes */
    void run(Executable first, Executable another) throws Throwable {
        for (int attempt = 1; !passes(attempt == 1 ? first : another, attempt == MOST); attempt++) {
            System.out.println(disturbance.reasonToRepeat + ", so this check began again.");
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
                throw new TestAbortedException(TOO_BUSY + disturbance.event + " in each of " + MOST + " attempts", failure);
            }
            System.out.println(disturbance.onIdleComputer);
            throw failure;
        }
    }
}
