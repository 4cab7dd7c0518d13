package ministreams.eos;

import static minibroker.runtime.TodoError.todo;

import java.util.function.Supplier;
import ministreams.Engine;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.FencedInstanceIdException;
import org.apache.kafka.common.errors.ProducerFencedException;

/** Runs an engine, and replaces it after a failure, because its stores and positions may contain work that was not committed. */
public final class Supervisor implements AutoCloseable {
    private static final int MAX_FAILURES = 5;

    private final Supplier<Engine> newEngine;
    private Engine engine;                      // null before the first turn, and after close()
    private int failures;                       // since the last turn that processed records

    /** @param newEngine creates an engine with new clients; it can throw a KafkaException, too */
    public Supervisor(Supplier<Engine> newEngine) {
        this.newEngine = newEngine;
    }

    /**
     * Runs one turn. After a KafkaException it closes the engine, and the next call uses a new one.
     *
     * @throws KafkaException if the instance is fenced, or at failure number {@link #MAX_FAILURES} without a processed record
     *                        in between
     */
    public void turn() {
        throw todo("Lab 25, step 3: run one turn, and decide what happens if it fails");
    }

    /** Returns the current engine, which is created if there is none. */
    public Engine engine() {
        if (engine == null) {
            engine = newEngine.get();
        }
        return engine;
    }

    /** Returns true if the broker has rejected this process, usually because a newer one has the same name. */
    private static boolean isFenced(Throwable failure) {
        return failure instanceof ProducerFencedException || failure instanceof FencedInstanceIdException
                || failure.getCause() != null && isFenced(failure.getCause());
    }

    /** Closes the current engine, if there is one, and forgets it. */
    @Override
    public void close() {
        var old = engine;
        engine = null;
        if (old != null) {
            old.close();
        }
    }
}
