package minibroker.runtime;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Spreads many small steps over several turns of the event loop, so that other clients are served in between.
 *
 * <pre>
 *   step, step, … 10 ms are used │ other events │ step, step, … 10 ms are used │ other events │ step
 * </pre>
 *
 * <p><b>Invariant:</b> steps run in the order in which they were added. Anything can happen between two of them, so a step must
 * check that its work is still wanted. Loop thread only.
 */
public final class Pacer {
    /** The most steps between two pauses. This is the only limit in a simulation, where work takes no time. */
    public static final int MAX_STEPS = 500;
    private static final long MAX_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private final LongSupplier nanos;
    private final Consumer<Runnable> nextTurn;
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private long usedNanos;                  // since the last pause, like usedSteps
    private int usedSteps;
    private boolean isBusy;                  // a step is running, or the next turn will continue

    /**
     * Creates a pacer without steps.
     *
     * @param nanos    a clock that never jumps
     * @param nextTurn runs an event in the next turn
     */
    public Pacer(LongSupplier nanos, Consumer<Runnable> nextTurn) {
        this.nanos = nanos;
        this.nextTurn = nextTurn;
    }

    /** Runs {@code step} immediately if no other one waits and there is time left, and otherwise in a later turn. */
    public void run(Runnable step) {
        waiting.add(step);
        if (!isBusy) {
            runSome();
        }
    }

    private void runSome() {
        isBusy = true;
        try {
            while (!waiting.isEmpty() && usedNanos < MAX_NANOS && usedSteps < MAX_STEPS) {
                var began = nanos.getAsLong();
                waiting.remove().run();
                usedNanos += nanos.getAsLong() - began;
                usedSteps++;
            }
        } finally {                          // the other steps must run even if one has thrown an exception
            isBusy = !waiting.isEmpty();
            if (isBusy) {
                usedNanos = 0;
                usedSteps = 0;
                nextTurn.accept(this::runSome);
            }
        }
    }
}
