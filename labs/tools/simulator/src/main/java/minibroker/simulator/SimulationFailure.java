package minibroker.simulator;

/** Thrown if a simulated turn throws an exception. The message contains the seed that repeats it. */
public final class SimulationFailure extends AssertionError {
    SimulationFailure(String message, Throwable cause) {
        super(message, cause);
    }
}
