package brokerfromscratch.testkit.faults;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import minibroker.testing.Fault;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.RequestHeader;

/** Says what happens to which requests, and counts them. Any thread may call it. */
final class Rule implements Fault {
    private static final long TIMEOUT_S = 30;

    sealed interface Effect {
        /** Returns the words that follow the name of a request. */
        String words();
    }

    record Fail(Errors error) implements Effect {
        @Override
        public String words() {
            return "is answered with " + error.name() + " by a rule";
        }
    }

    record Delay(Duration time) implements Effect {
        @Override
        public String words() {
            return "is delayed by " + time.toMillis() + " ms";
        }
    }

    record LoseResponse() implements Effect {
        @Override
        public String words() {
            return "is carried out, and its response is lost";
        }
    }

    private final Selection requests;
    private final Effect effect;
    private int hits;                                   // guarded by this, like the next one
    private boolean isCancelled;

    Rule(Selection requests, Effect effect) {
        this.requests = requests;
        this.effect = effect;
    }

    Effect effect() {
        return effect;
    }

    /** Counts this request and returns true, if the rule is for it and still in force. */
    synchronized boolean take(int broker, RequestHeader header) {
        if (isOver() || !requests.includes(broker, header)) {
            return false;
        }
        hits++;
        notifyAll();
        return true;
    }

    synchronized boolean isOver() {
        return isCancelled || hits == requests.count();
    }

    @Override
    public synchronized int hits() {
        return hits;
    }

    @Override
    public synchronized void await() {
        var deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_S);
        try {
            while (!isOver() && deadline - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (hits < requests.count()) {
            throw new AssertionError("too few requests have come for the rule: " + this);
        }
    }

    @Override
    public synchronized void cancel() {
        isCancelled = true;
        notifyAll();
    }

    @Override
    public synchronized String toString() {
        return "%s %s (%d of %d so far)".formatted(requests, effect.words(), hits, requests.count());
    }
}
