package brokerfromscratch.testkit.trial;

import brokerfromscratch.testkit.faults.Call;
import brokerfromscratch.testkit.faults.Observer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.AbstractResponse;

/**
 * Holds the monitors before each step that a test could notice: the work, a dead letter, a commit, and the response with a
 * rule's error. It's open until {@link #shut} is called. Thread-safe.
 */
final class Gate implements Observer {
    /** A test that does nothing for this long waits in a way that we can't see, so the gate opens. */
    private static final Duration PATIENCE = Duration.ofMillis(1_500);
    private static final String COMMIT = "committed";

    /** One step that is held. Two can have the same words, so this isn't a record. */
    private static final class Step {
        private final String words;

        Step(String words) {
            this.words = words;
        }
    }

    private final Trial trial;
    private final List<Step> held = new CopyOnWriteArrayList<>();
    private final Set<Call> failing = ConcurrentHashMap.newKeySet();        // their errors are on the way here
    private final Set<Call> deadLetters = ConcurrentHashMap.newKeySet();    // sent, but neither answered nor delayed
    private volatile boolean isShut;
    private volatile boolean hasSeenDeadLetter;

    Gate(Trial trial) {
        this.trial = trial;
    }

    void shut() {
        isShut = true;
    }

    void open() {
        isShut = false;
        held.clear();
    }

    boolean isHolding() {
        return !held.isEmpty();
    }

    /** Returns the step that goes next, in words that follow "the monitor has". */
    Optional<String> next() {
        return nextStep().map(step -> step.words);
    }

    /** A commit goes last, because a test that doesn't wait for it must not see it. */
    private Optional<Step> nextStep() {
        return held.stream().filter(step -> !step.words.equals(COMMIT)).findFirst().or(() -> held.stream().findFirst());
    }

    void releaseNext() {
        nextStep().ifPresent(step -> {
            trial.story().note();
            held.remove(step);
        });
    }

    /** True if a commit is next, but another thread of the monitor may still bring a step that should go before it. */
    boolean expectsEarlierStep() {
        return next().equals(Optional.of(COMMIT)) && (!failing.isEmpty() || expectsDeadLetter());
    }

    private boolean expectsDeadLetter() {
        var isFirstStillToCome = !hasSeenDeadLetter && trial.ledger().hasBadReading();
        return !deadLetters.isEmpty() || isFirstStillToCome;
    }

    void beforeWork(String container, int celsius) {
        hold("processed " + container + "=" + celsius);
    }

    @Override
    public void request(Call call) {
        if (call.header().apiKey() == ApiKeys.OFFSET_COMMIT) {
            hold(COMMIT);
        } else if (call.header().apiKey() == ApiKeys.PRODUCE && isOfMonitor(call)) {
            deadLetters.add(call);
            hasSeenDeadLetter = true;
            hold("sent its dead letter");
        }
    }

    private boolean isOfMonitor(Call call) {
        return !TrialTopics.CLIENT_ID.equals(call.header().clientId()) && trial.hasRunningMonitor();
    }

    @Override
    public void fault(Call call, String what) {
        if (isShut && what.contains("answered") && isOfMonitor(call)) {
            failing.add(call);
        }
        deadLetters.remove(call);
    }

    /** The rule has counted this request by now, so {@code Fault.await} returns. */
    @Override
    public void response(Call call, AbstractResponse response) {
        if (failing.contains(call)) {
            hold("seen the error of its " + call.header().apiKey().name);
            failing.remove(call);
        }
        deadLetters.remove(call);
    }

    private void hold(String words) {
        if (!isShut) {
            return;
        }
        var step = new Step(words);
        var began = trial.stillness().mark();
        held.add(step);
        trial.story().note();
        while (isShut && held.contains(step) && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(Stillness.TICK.toNanos());
            if (trial.isStill(PATIENCE, began)) {
                open();
            }
        }
        held.remove(step);
    }
}
