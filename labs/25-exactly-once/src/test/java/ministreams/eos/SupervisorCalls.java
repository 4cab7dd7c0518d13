package ministreams.eos;

import brokerfromscratch.testkit.random.From;
import brokerfromscratch.testkit.random.OneOf;
import brokerfromscratch.testkit.random.UpTo;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.errors.TimeoutException;

/** The random calls of step 3, with the engines of {@link SupervisorCheck}. */
public final class SupervisorCalls {
    private final SupervisorCheck engines = new SupervisorCheck();
    private boolean hasEnded;

    /** Returns what has happened. After an exception, the program has ended, and may or may not have closed its engine. */
    public String turn(@OneOf({"commit fails", "start fails", "has no input", "commit fails", "start fails", "succeeds",
        "commit fails", "has no input", "is fenced", "start fails"}) String event, @From(1) @UpTo(3) int times) {
        engines.events.clear();
        engines.hasInput = !event.equals("has no input");
        engines.startFailure = event.equals("start fails") ? new TimeoutException("no response") : null;
        var failure = event.equals("is fenced") ? new KafkaException(new ProducerFencedException("a newer producer exists"))
            : event.endsWith("fails") ? new TimeoutException("no response") : null;
        for (int i = 0; i < times && !hasEnded; i++) {
            hasEnded = engines.turn(failure) != null;
        }
        return hasEnded ? "the program has ended" : engines.events.toString();
    }
}
