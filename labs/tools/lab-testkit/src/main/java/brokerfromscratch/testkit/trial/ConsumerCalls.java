package brokerfromscratch.testkit.trial;

import brokerfromscratch.testkit.forced.TimedCall;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.TimeoutException;

/**
 * Takes over the timeouts that a monitor passes to Kafka's consumer, which has a real clock. A call times out only if the
 * situation wants that, however long or short its timeout is. Thread-safe.
 */
final class ConsumerCalls {
    static final Set<String> METHODS = Stream.of("poll", "commitSync", "committed", "position")
        .flatMap(name -> Stream.of("Consumer.", "KafkaConsumer.").map(type -> "org/apache/kafka/clients/consumer/" + type + name))
        .collect(Collectors.toSet());
    private static final long LONGEST_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long DEFAULT_TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Trial trial;
    private int polls;                              // guarded by this, like the next ones
    private int commitsToTimeOut;
    private int timedOutCommits;

    ConsumerCalls(Trial trial) {
        this.trial = trial;
    }

    Object timed(TimedCall call) throws Throwable {
        if (!METHODS.contains(call.owner() + "." + call.name())) {
            return call.proceed();
        }
        if (call.name().equals("poll")) {
            countPoll();
            return call.proceedWith(Math.min(call.nanos(), LONGEST_POLL_NANOS));
        }
        if (call.name().equals("commitSync") && takeTimeout()) {
            trial.clock().pass(call.hasTime() ? call.nanos() : DEFAULT_TIMEOUT_NANOS);
            throw new TimeoutException("Timeout expired before successfully committing offsets");
        }
        return call.hasTime() ? call.proceedWith(DEFAULT_TIMEOUT_NANOS) : call.proceed();
    }

    private synchronized void countPoll() {
        polls++;
    }

    synchronized int polls() {
        return polls;
    }

    synchronized void timeOutCommits(int count) {
        commitsToTimeOut = count;
    }

    synchronized int timedOutCommits() {
        return timedOutCommits;
    }

    private synchronized boolean takeTimeout() {
        if (timedOutCommits == commitsToTimeOut) {
            return false;
        }
        trial.story().tell("fault", "commitSync times out");
        timedOutCommits++;
        return true;
    }
}
