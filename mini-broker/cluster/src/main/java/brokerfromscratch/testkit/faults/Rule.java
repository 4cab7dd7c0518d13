package brokerfromscratch.testkit.faults;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import minibroker.testing.Fault;
import org.apache.kafka.common.protocol.Errors;

/** Says what happens to which requests, and counts them. Any thread may call it. */
final class Rule implements Fault {
    private static final int MOST_SEEN = 50;            // clients, and different requests of each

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
    private volatile Thread author;                             // null until a cluster has this rule
    private final Map<String, Set<String>> seen = new TreeMap<>();          // by client; guarded by this, like the next ones
    private int taken;
    private int hits;
    private boolean isEnded;
    private boolean isOptional;

    Rule(Selection requests, Effect effect) {
        this.requests = requests;
        this.effect = effect;
    }

    Selection requests() {
        return requests;
    }

    Effect effect() {
        return effect;
    }

    Thread author() {
        return author;
    }

    void setAuthor(Thread thread) {
        author = thread;
    }

    /** Remembers a request for {@link #explanation}; one of the wanted kind with all that could keep it from matching. */
    void notice(Call call) {
        var words = call.header().apiKey().name;
        if (call.header().apiKey() == requests.kind()) {
            var topics = requests.topicsOf(call);
            words += " to broker " + call.broker() + (topics.isEmpty() ? " without topics" : " for " + String.join("+", topics));
        }
        remember(String.valueOf(call.header().clientId()), words);
    }

    private synchronized void remember(String client, String words) {
        if (seen.size() < MOST_SEEN || seen.containsKey(client)) {
            var ofClient = seen.computeIfAbsent(client, any -> new LinkedHashSet<>());
            if (ofClient.size() < MOST_SEEN) {
                ofClient.add(words);
            }
        }
    }

    /** Returns true if the rule may be used once more. Then the caller must call {@link #hit} or {@link #giveBack}. */
    synchronized boolean take() {
        if (isEnded || taken == requests.count()) {
            return false;
        }
        taken++;
        return true;
    }

    synchronized void hit() {
        hits++;
        notifyAll();
    }

    /** Leaves the fault to a later request, because the connection has ended before the client could notice it. */
    synchronized void giveBack() {
        taken--;
    }

    synchronized boolean isOver() {
        return isEnded || hits == requests.count();
    }

    @Override
    public synchronized int hits() {
        return hits;
    }

    @Override
    public synchronized void await(Duration timeout) {
        var deadline = System.nanoTime() + timeout.toNanos();
        try {
            while (!isOver() && deadline - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (hits < requests.count()) {
            throw new AssertionError("too few requests have come for the rule: " + explanation());
        }
    }

    @Override
    public synchronized void cancel() {
        optional();
        end();
    }

    @Override
    public synchronized Fault optional() {
        isOptional = true;
        return this;
    }

    synchronized void end() {
        isEnded = true;
        notifyAll();
    }

    /** Returns true if its test must not pass yet. */
    synchronized boolean isMissed() {
        return hits == 0 && !isOptional;
    }

    /** Returns the rule in words, and what the clients have sent since it was made. */
    synchronized String explanation() {
        var text = new StringBuilder(this + (seen.isEmpty() ? ". It has seen no request" : ". It has seen:"));
        seen.forEach((client, words) -> text.append("\n  ").append(client).append(": ").append(String.join(", ", words)));
        return text.toString();
    }

    @Override
    public synchronized String toString() {
        return "%s %s (%d of %d so far)".formatted(requests, effect.words(), hits, requests.count());
    }
}
