package minibroker.simulator;

/**
 * Thrown to stop a simulated machine between two disk operations of one turn. It is an {@code Error}, so that no
 * {@code catch} block of the broker handles it like a disk error. The simulation catches it where the turn began.
 */
public final class SimulatedCrash extends Error {
    SimulatedCrash(String message) {
        super(message, null, false, false);        // without a stack trace, because tests throw thousands of them
    }
}
